package io.locker.cli.support;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The system properties among the caller's Java options, such as a trust store or a proxy.
 *
 * <p>The launcher hides those options from this JVM, because their collector, heap and agents are meant for another
 * program. It cannot pass the properties on as arguments, where every user could read a password.
 *
 * <p>The options come from {@code JAVA_TOOL_OPTIONS}, {@code JDK_JAVA_OPTIONS} and {@code _JAVA_OPTIONS}. {@code locker
 * server} uses all their options, and {@code locker run} passes the variables on to its command.
 */
public final class CallerProperties {
    private static final String OPTIONS_FILE = "-XX:VMOptionsFile=";

    /** These would change the bytes of arguments, or name a class that only the other program has. */
    private static final Set<String> NOT_FOR_LOCKER =
            Set.of("file.encoding", "sun.jnu.encoding", "java.util.logging.manager");

    private CallerProperties() {}

    /** Sets the properties. As in the JVM, the command line overrides all variables but {@code _JAVA_OPTIONS}. */
    public static void apply() {
        Map<String, String> overriding = in(System.getenv(), "_JAVA_OPTIONS");
        Map<String, String> doubtful = new LinkedHashMap<>();
        for (Map.Entry<String, String> property :
                in(System.getenv(), "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS").entrySet()) {
            if (System.getProperties().putIfAbsent(property.getKey(), property.getValue()) != null) {
                doubtful.put(property.getKey(), property.getValue());
            }
        }
        System.getProperties().putAll(overriding);
        doubtful.keySet().removeAll(overriding.keySet());
        // Listing the arguments is slow, and initializes classes that read properties, so it comes last.
        if (!doubtful.isEmpty()) {
            List<String> commandLine = ManagementFactory.getRuntimeMXBean().getInputArguments();
            doubtful.keySet().removeAll(propertiesAmong(commandLine).keySet());
            System.getProperties().putAll(doubtful);
        }
    }

    /** Returns the properties in variables that the launcher has set aside. A later one overrides an earlier one. */
    static Map<String, String> in(Map<String, String> environment, String... variables) {
        List<String> options = new ArrayList<>();
        for (String variable : variables) {
            Optional<String> text = CallerEnvironment.setAside(environment, variable);
            for (String option : split(text.orElse(""), false)) {
                if (option.startsWith("@")) {
                    options.addAll(split(read(option.substring(1)), true));
                } else if (option.startsWith(OPTIONS_FILE)) {
                    options.addAll(split(read(option.substring(OPTIONS_FILE.length())), false));
                } else {
                    options.add(option);
                }
            }
        }
        return propertiesAmong(options);
    }

    private static Map<String, String> propertiesAmong(List<String> options) {
        Map<String, String> properties = new LinkedHashMap<>();
        for (String option : options) {
            String[] property = option.startsWith("-D") ? option.substring(2).split("=", 2) : new String[] {""};
            if (!property[0].isEmpty() && !NOT_FOR_LOCKER.contains(property[0])) {
                properties.put(property[0], property.length == 2 ? property[1] : "");
            }
        }
        return properties;
    }

    /** A file that is missing is for the other program to report, and a pipe is for it to read. */
    private static String read(String file) {
        try {
            Path path = Path.of(file);
            return Files.isRegularFile(path) ? new String(Files.readAllBytes(path), CallerEnvironment.charset()) : "";
        } catch (IOException | InvalidPathException e) {
            return "";
        }
    }

    /** Splits at white space outside quotation marks. Only an argument file has comments, and escapes in quotations. */
    private static List<String> split(String text, boolean isArgumentFile) {
        List<String> options = new ArrayList<>();
        StringBuilder option = new StringBuilder();
        String rest = (isArgumentFile ? text.replaceAll("(?<!\\\\)\\\\\\R\\s*", "") : text) + "\n";
        char quote = 0;
        for (int i = 0; i < rest.length(); i++) {
            char c = rest.charAt(i);
            if (quote != 0 && c == '\\' && isArgumentFile) {
                option.append(unescape(rest.charAt(++i)));
            } else if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
                quote = quote == 0 ? c : 0;
            } else if (quote == 0 && c == '#' && isArgumentFile) {
                i = rest.indexOf('\n', i) - 1;
            } else if (quote == 0 && Character.isWhitespace(c)) {
                options.add(option.toString());
                option.setLength(0);
            } else {
                option.append(c);
            }
        }
        return options;
    }

    private static char unescape(char c) {
        int index = "nrtf".indexOf(c);
        return index < 0 ? c : "\n\r\t\f".charAt(index);
    }
}
