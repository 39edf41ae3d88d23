package io.locker.cli.support;

/** Removes passwords from messages that quote the command line, where any argument may be a misplaced address. */
public final class ArgumentRedactor {
    private ArgumentRedactor() {}

    /**
     * Redacts from a message each argument that is an address and may contain a password.
     *
     * @param message the message to redact
     * @param arguments the command line
     * @return the message with only the scheme of each such address
     */
    public static String redact(String message, String... arguments) {
        String redacted = message;
        for (String argument : arguments) {
            int start = argument.indexOf("://");
            String rest = start < 0 ? "" : argument.substring(start);
            if (rest.contains("@") || rest.contains("=")) {
                redacted = redacted.replace(rest, "://***");
            }
        }
        return redacted;
    }

    /**
     * Returns an option without its value.
     *
     * @param argument an option such as {@code --password=secret}; any other argument is returned unchanged
     * @return the option's name, such as {@code --password}
     */
    public static String withoutValue(String argument) {
        int equals = argument.startsWith("-") ? argument.indexOf('=') : -1;
        return equals < 0 ? argument : argument.substring(0, equals);
    }
}
