package io.locker.redis;

/** An error reply from Redis: an upper-case error code, followed by a message. */
final class RedisErrorReplyException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates the exception without a stack trace, which would say nothing about the server's error. */
    RedisErrorReplyException(String said) {
        super(said, null, false, false);
    }

    String said() {
        return String.valueOf(getMessage());
    }

    /** Returns whether the reply begins with, or consists of, the given error code. */
    boolean is(String code) {
        return said().startsWith(code + " ") || said().equals(code);
    }
}
