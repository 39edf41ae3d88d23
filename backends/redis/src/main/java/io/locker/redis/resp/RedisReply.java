package io.locker.redis.resp;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A reply from Redis, with accessors for a caller that knows its structure.
 *
 * @param said a byte array, a {@link String}, a {@link Long}, a list of such values, null, or the error
 */
public record RedisReply(@Nullable Object said) {

    /** Returns the error if this is an error reply, and null otherwise. */
    public @Nullable RedisErrorReplyException error() {
        return said instanceof RedisErrorReplyException error ? error : null;
    }

    public boolean isNothing() {
        return said == null;
    }

    public boolean isNumber(long number) {
        return said instanceof Long other && other == number;
    }

    public boolean isList() {
        return said instanceof List;
    }

    public List<?> list() {
        if (said instanceof List<?> list) {
            return list;
        }
        throw unexpected();
    }

    public RedisReply at(int place) {
        List<?> list = list();
        if (place >= list.size()) {
            throw unexpected();
        }
        return new RedisReply(list.get(place));
    }

    public long number() {
        if (said instanceof Long number) {
            return number;
        }
        throw unexpected();
    }

    public String text() {
        if (said instanceof byte[] bytes) {
            return Utf8.text(bytes);
        }
        if (said instanceof String text) {
            return text;
        }
        throw unexpected();
    }

    private IllegalStateException unexpected() {
        return new IllegalStateException("Redis returned an unexpected response. answer=" + said);
    }
}
