package io.locker.ui.model;

import io.locker.api.FencingToken;
import io.locker.api.LockInfo;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/** The grants of a lock at one moment, all of which a break would end. */
public record Grants(List<FencingToken> tokens) {

    /** Returns the grants of a lock as it was observed. */
    public static Grants of(ObservedLock lock) {
        return new Grants(
                lock.holders().stream().map(ObservedLock.Holder::token).toList());
    }

    /** Returns the grants of a lock as it was read. */
    public static Grants of(LockInfo lock) {
        return new Grants(lock.holders().stream().map(LockInfo.Holder::token).toList());
    }

    /** Returns a short text that changes whenever a grant begins or ends. */
    public String digest() {
        String all = tokens.stream().sorted().toList().toString();
        return UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
