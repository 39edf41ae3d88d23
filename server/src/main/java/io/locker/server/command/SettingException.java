package io.locker.server.command;

/** Thrown if a setting is invalid. The message is addressed to the operator. */
final class SettingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SettingException(String message) {
        super(message);
    }

    SettingException(String message, Throwable why) {
        super(message, why);
    }
}
