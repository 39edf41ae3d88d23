package io.locker.redis.resp;

/** An error reply from Redis: an upper-case error code, followed by a message. */
public final class RedisErrorReplyException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates the exception without a stack trace, which would say nothing about the server's error. */
    public RedisErrorReplyException(String said) {
        super(said, null, false, false);
    }

    public String said() {
        return String.valueOf(getMessage());
    }

    /** Returns whether the reply begins with, or consists of, the given error code. */
    public boolean is(String code) {
        return said().startsWith(code + " ") || said().equals(code);
    }
}
