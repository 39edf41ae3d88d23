package io.locker.testsupport.sim.store;

import io.locker.api.LockName;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Grant;
import io.locker.statemachine.InboxRequest;
import io.locker.statemachine.LockState;
import io.locker.statemachine.OperationContext;
import io.locker.statemachine.StateMachineLimits;
import io.locker.testsupport.sim.world.TokenOrderCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What is known for certain of one lock in a simulated store. */
final class ObservedLockState {
    final LockName name;
    /** What was posted and not taken, in the order of arrival. */
    final List<InboxEntry> inbox = new ArrayList<>();
    /** What the latest document says. */
    LockState state;
    /** The tokens that were ever granted. */
    final TokenOrderCheck tokens;

    private final Map<ClaimId, Long> grantedAt = new TreeMap<>();
    private long idleSince;

    ObservedLockState(LockName name) {
        this.name = name;
        state = new LockState(name);
        tokens = new TokenOrderCheck(name);
    }

    /** Takes out of the inbox what a write took. */
    List<InboxRequest> take(List<String> ids) {
        List<InboxRequest> taken = new ArrayList<>();
        inbox.removeIf(entry -> {
            boolean takes = ids.contains(entry.id());
            if (takes) {
                taken.add(InboxRequest.decode(entry.request()));
            }
            return takes;
        });
        return taken;
    }

    /** Something has changed here. */
    void changed(LockState next, long now) {
        for (Grant grant : next.grants()) {
            if (state.grant(grant.claim().id()).isEmpty()) {
                grantedAt.put(grant.claim().id(), now);
            }
        }
        state = next;
        boolean idle = state.isIdle() && inbox.isEmpty();
        idleSince = idle ? Math.min(idleSince, now) : Long.MAX_VALUE;
    }

    /** When a claim was granted; far in the future if it was not. */
    long grantedAt(ClaimId id) {
        return grantedAt.getOrDefault(id, Long.MAX_VALUE);
    }

    /** Since when nobody has held or awaited the lock; far in the future if somebody does. */
    long idleSince() {
        return idleSince;
    }

    /** Whether a claim holds or waits here, also if it lies in the inbox only. */
    boolean isThere(ClaimId claim) {
        return state.claims().contains(claim)
                || inbox.stream()
                        .map(entry -> InboxRequest.decode(entry.request()))
                        .anyMatch(request -> request instanceof InboxRequest.NewClaim
                                && request.id().equals(claim));
    }

    /** Whether the next write would let somebody in, or has nothing left to keep. */
    boolean callsForWrite(long storeTime) {
        LockState coming = state.copy();
        OperationContext context = OperationContext.atStore(storeTime, StateMachineLimits.defaults(), false);
        coming.advance(context);
        coming.resume(context);
        inbox.forEach(entry -> coming.applyRequest(InboxRequest.decode(entry.request()), context));
        boolean idle = coming.isIdle() && !(state.isIdle() && inbox.isEmpty());
        return idle || coming.grants().stream().anyMatch(Grant::isOpen);
    }

    /** Whether a claim of another process waits. */
    boolean othersWait(int process) {
        Set<ClaimId> waiting = new TreeSet<>();
        for (Claim claim : state.queue()) {
            waiting.add(claim.id());
        }
        for (InboxEntry entry : inbox) {
            InboxRequest request = InboxRequest.decode(entry.request());
            if (request instanceof InboxRequest.NewClaim) {
                waiting.add(request.id());
            } else {
                waiting.remove(request.id());
            }
        }
        return waiting.stream().anyMatch(id -> SessionIdFormat.processOf(id.session()) != process);
    }
}
