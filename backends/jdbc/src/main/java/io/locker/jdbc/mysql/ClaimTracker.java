package io.locker.jdbc.mysql;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.statemachine.LockDocumentCodec;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Infers from the records that a client receives on which locks it has a claim: those that mention one of its sessions.
 * Times are values of {@link System#nanoTime()}. This class is thread-safe.
 */
final class ClaimTracker {
    private final Map<LockName, Claim> claims = new ConcurrentHashMap<>();

    private record Claim(long firstSeen, long lastSeen) {}

    /** Returns whether the record mentions a session, other than for a released hold that lingers. */
    static boolean mentions(LockRecord record, String session) {
        String document = Objects.requireNonNullElse(record.document(), "");
        return LockDocumentCodec.mentions(document, session)
                || record.inbox().stream().anyMatch(entry -> entry.request().contains(session));
    }

    void add(LockName name, long now) {
        claims.merge(name, new Claim(now, now), (old, next) -> new Claim(old.firstSeen(), now));
    }

    /** Removes a claim, unless it was seen after the request that did not find it was sent. */
    void remove(LockName name, long sentAt) {
        claims.computeIfPresent(name, (same, claim) -> claim.lastSeen() - sentAt > 0 ? claim : null);
    }

    Set<LockName> names() {
        return claims.keySet();
    }

    boolean hasClaimFrom(long time) {
        return claims.values().stream().anyMatch(claim -> claim.firstSeen() - time <= 0);
    }

    /** Returns a lock to read again, if no claim at all was seen since the given time. */
    Optional<LockName> unconfirmedSince(long time) {
        return claims.values().stream().anyMatch(claim -> claim.lastSeen() - time > 0)
                ? Optional.empty()
                : claims.keySet().stream().findAny();
    }
}
