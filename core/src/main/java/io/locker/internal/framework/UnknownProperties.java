package io.locker.internal.framework;

import io.locker.internal.text.NearestName;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Warns of the properties {@code locker.*} that nothing reads, which are usually mistyped. */
public final class UnknownProperties {
    public static final String PREFIX = "locker.";

    private static final Logger LOG = System.getLogger(UnknownProperties.class.getName());

    private UnknownProperties() {}

    /**
     * A property that the framework does not take for a known one, under any of the spellings that it accepts.
     *
     * @param name begins with {@link #PREFIX}
     * @param source where it is set
     * @param isVariable whether that is an environment variable
     */
    public record Unknown(String name, String source, boolean isVariable) {}

    /** Logs the {@link #warnings}. */
    public static void warn(List<Unknown> unknown, Collection<String> known) {
        warnings(unknown, known).forEach(warning -> LOG.log(Level.WARNING, warning));
    }

    /**
     * Returns one warning for each name. A variable gets one only if it resembles a known property, because the
     * command, the server, the application's placeholders and Kubernetes all have variables {@code LOCKER_*}.
     */
    public static List<String> warnings(List<Unknown> unknown, Collection<String> known) {
        List<String> endings = known.stream().map(UnknownProperties::ending).toList();
        Set<String> reported = new HashSet<>();
        return unknown.stream()
                .filter(each -> !each.isVariable() || !nearest(each, endings).isEmpty())
                .filter(each -> reported.add(each.name()))
                .map(each -> warning(each, nearest(each, endings), known))
                .toList();
    }

    private static String warning(Unknown property, String nearest, Collection<String> known) {
        return "Locker ignores a property that it does not know; correct its name, or remove it. property="
                + property.name() + " source=" + PropertyLookup.quote(property.source())
                + (nearest.isEmpty() ? " known=" + known.stream().sorted().toList() : nearest);
    }

    /** Leaves out the prefix, with which even two short names would look alike. */
    private static String nearest(Unknown property, List<String> endings) {
        String ending = ending(property.name());
        String hint = NearestName.hint(ending.replace('.', '-'), endings);
        if (hint.isEmpty() && !property.isVariable() && ending.contains(".")) {
            hint = NearestName.hint(ending.substring(0, ending.indexOf('.')), endings);
        }
        return hint.replace("=", "=" + PREFIX);
    }

    private static String ending(String name) {
        return name.substring(PREFIX.length());
    }
}
