package io.locker.cli.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.charset.Charset;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The environment with which the launcher was started, which is not that of this process.
 *
 * <p>The launcher sets a few variables aside, each in a variable whose name has a prefix. Its shell also drops and adds
 * variables. So on Linux, {@code locker run} gets a copy of the whole environment, in Base64 and in numbered parts.
 *
 * <p>A variable whose name a shell refuses, such as {@code a.b=1}, survives only in that copy, and must be valid text
 * in the locale. {@code /bin/sh} can drop it outside Linux, or if the environment exceeds a third of {@code ARG_MAX} or
 * 700 kB, because there is no copy then.
 *
 * <p>If the locale is C, POSIX or not installed, {@code locker} reads arguments and paths as UTF-8.
 */
public final class CallerEnvironment {
    private static final String PREFIX = "LOCKER_CALLER_";
    private static final List<String> SET_ASIDE =
            List.of("LC_ALL", "JAVA_HOME", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private CallerEnvironment() {}

    /** Turns a copy of this process's environment into the caller's. */
    public static void restore(Map<String, String> environment) {
        Integer parts = Integer.getInteger("locker.caller.parts");
        if (parts != null) {
            Map<String, String> callers = copyIn(environment, parts);
            // An entry that stays keeps its bytes, even if they are not valid text.
            environment.entrySet().removeIf(entry -> !callers.remove(entry.getKey(), entry.getValue()));
            environment.putAll(callers);
            return;
        }
        for (String name : SET_ASIDE) {
            Optional<String> value = setAside(environment, name);
            if (environment.remove(PREFIX + name) != null) {
                environment.compute(name, (_, launchers) -> value.orElse(null));
            }
        }
    }

    /** Returns the caller's value of a variable that the launcher has set aside; empty if there was none. */
    static Optional<String> setAside(Map<String, String> environment, String name) {
        String kept = environment.getOrDefault(PREFIX + name, "");
        return kept.startsWith("=") ? Optional.of(kept.substring(1)) : Optional.empty();
    }

    private static Map<String, String> copyIn(Map<String, String> environment, int parts) {
        StringBuilder encoded = new StringBuilder();
        for (int part = 1; part <= parts; part++) {
            encoded.append(environment.get(PREFIX + part));
        }
        Map<String, String> variables = new HashMap<>();
        for (String entry : new String(Base64.getDecoder().decode(encoded.toString()), ISO_8859_1).split("\0", -1)) {
            int equals = entry.indexOf('=');
            if (equals > 0) {
                variables.putIfAbsent(decode(entry.substring(0, equals)), decode(entry.substring(equals + 1)));
            }
        }
        return variables;
    }

    /** Each name and value is decoded by itself, as Java does, because an invalid byte can swallow the next one. */
    private static String decode(String bytes) {
        return new String(bytes.getBytes(ISO_8859_1), charset());
    }

    /** Returns the charset in which Java reads and writes the environment. */
    static Charset charset() {
        return Charset.forName(System.getProperty("sun.jnu.encoding"));
    }
}
