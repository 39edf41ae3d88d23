package io.locker.tableclient;

import io.locker.service.ServiceMessage.ClaimStatus;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a service has said about the claims of this process. How they all stand is known only at the moment at which a
 * session is resumed; what a service has not said may be true.
 */
final class ServiceClaimStatusSource implements ClaimStatusSource {
    private final Map<ClaimId, ClaimStatus> standings = new LinkedHashMap<>();
    private boolean complete;

    /** How all claims of a session stand now. */
    void begin(List<ClaimStatus> said) {
        said.forEach(standing -> standings.putIfAbsent(standing.claim(), standing));
        complete = true;
    }

    /** What was said last may not be true any more. */
    void end() {
        standings.clear();
        complete = false;
    }

    @Override
    public Reply standing(TableClaim claim) {
        ClaimStatus said = standings.get(claim.id());
        return said == null ? Reply.UNKNOWN : said.reply();
    }

    @Override
    public boolean mayStand(TableClaim claim) {
        return !complete || standings.containsKey(claim.id());
    }

    @Override
    public boolean mayForget() {
        return false;
    }

    @Override
    public boolean mayBeKept(TableClaim claim) {
        return true; // a service does not say why a lock is busy
    }

    @Override
    public int position(TableClaim claim) {
        return claim.inFront();
    }

    @Override
    public LockDetails surroundings(TableClaim claim, long now) {
        return claim.surroundings(now);
    }

    @Override
    public Set<ClaimId> claimsOf(Set<String> sessions) {
        Set<ClaimId> claims = new TreeSet<>(standings.keySet());
        claims.removeIf(id -> !sessions.contains(id.session()));
        return claims;
    }
}
