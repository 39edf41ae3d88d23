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
 * The status of this process's claims as a service has reported it. The report is complete only while a session is
 * being resumed; at other times, any claim may still be in the table.
 */
final class ServiceClaimStatusSource implements ClaimStatusSource {
    private final Map<ClaimId, ClaimStatus> standings = new LinkedHashMap<>();
    private boolean complete;

    /** Records the complete status of a resumed session's claims. */
    void begin(List<ClaimStatus> said) {
        said.forEach(standing -> standings.putIfAbsent(standing.claim(), standing));
        complete = true;
    }

    /** Discards the status that {@link #begin} recorded, because later events can make it stale. */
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
    public LockDetails lockDetails(TableClaim claim, long now) {
        return claim.lockDetails(now);
    }

    @Override
    public Set<ClaimId> claimsOf(Set<String> sessions) {
        Set<ClaimId> claims = new TreeSet<>(standings.keySet());
        claims.removeIf(id -> !sessions.contains(id.session()));
        return claims;
    }
}
