package io.locker.cli.support;

import java.util.Locale;

/** Removes passwords from messages that quote the command line, where any argument may be a misplaced address. */
public final class ArgumentRedactor {
    private ArgumentRedactor() {}

    /** Cuts each argument in a message down to its scheme, if it is an address and may contain a password. */
    public static String redact(String message, String... arguments) {
        String redacted = message;
        for (String argument : arguments) {
            int start = argument.indexOf("://");
            String rest = start < 0 ? "" : argument.substring(start);
            redacted = hide(hide(redacted, afterJdbcVendor(argument), ":***"), rest, "://***");
        }
        return redacted;
    }

    private static String hide(String message, String part, String replacement) {
        return part.contains("@") || part.contains("=") ? message.replace(part, replacement) : message;
    }

    /** Many JDBC URLs have no slashes, and Oracle's have the password before them. */
    private static String afterJdbcVendor(String argument) {
        int jdbc = argument.toLowerCase(Locale.ROOT).indexOf("jdbc:");
        int colon = jdbc < 0 ? -1 : argument.indexOf(':', jdbc + "jdbc:".length());
        return colon < 0 || argument.startsWith("://", colon) ? "" : argument.substring(colon);
    }

    /** Returns {@code --password} for an option such as {@code --password=secret}, and any other argument unchanged. */
    public static String withoutValue(String argument) {
        int equals = argument.startsWith("-") ? argument.indexOf('=') : -1;
        return equals < 0 ? argument : argument.substring(0, equals);
    }
}
