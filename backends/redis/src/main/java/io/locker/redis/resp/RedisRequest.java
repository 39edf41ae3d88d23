package io.locker.redis.resp;

import java.util.ArrayList;
import java.util.List;

/** A request: the name of a command, and its arguments. */
public final class RedisRequest {
    /** Enough for a script call for one lock. */
    private static final int USUAL_PARTS = 12;

    private final List<byte[]> parts = new ArrayList<>(USUAL_PARTS);

    public RedisRequest(String command, String... more) {
        add(command);
        for (String part : more) {
            add(part);
        }
    }

    public RedisRequest add(String part) {
        return add(Utf8.bytes(part));
    }

    public RedisRequest add(long part) {
        return add(Long.toString(part));
    }

    public RedisRequest add(byte[] part) {
        parts.add(part);
        return this;
    }

    List<byte[]> parts() {
        return parts;
    }
}
