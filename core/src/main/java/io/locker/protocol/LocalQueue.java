package io.locker.protocol;

import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The callers that wait behind a claim of their process, in order of arrival. Any of them leaves in constant time. */
final class LocalQueue implements Iterable<Claim> {
    /** Most claims never have a caller behind them, and so need no map. */
    private Map<ClaimId, Claim> waiting = Collections.emptyMap();

    /** The claim behind which they wait. */
    ProcessWideClaim claim;

    LocalQueue(ProcessWideClaim claim) {
        this.claim = claim;
    }

    void add(Claim caller) {
        if (waiting.isEmpty()) {
            waiting = new LinkedHashMap<>();
        }
        waiting.put(caller.id(), caller);
    }

    /** Removes and returns the first caller; null if none waits. */
    @Nullable
    Claim poll() {
        return waiting.isEmpty() ? null : waiting.remove(iterator().next().id());
    }

    void remove(ClaimId caller) {
        waiting.remove(caller);
    }

    void clear() {
        waiting = Collections.emptyMap();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    int size() {
        return waiting.size();
    }

    @Override
    public Iterator<Claim> iterator() {
        return waiting.values().iterator();
    }
}
