package io.locker.jdbc.connection;

import io.locker.api.LockName;
import io.locker.internal.store.GroupCommit;
import io.locker.spi.Swap;
import java.util.Set;

/**
 * A swap that may share a transaction with swaps of other locks.
 *
 * @param flush whether its commit must wait for the disk
 * @param deadline when its request timeout ends, by {@link System#nanoTime}
 */
public record SwapRequest(Swap swap, boolean flush, long deadline) implements GroupCommit.Write {
    @Override
    public Set<LockName> keys() {
        return Set.of(swap.name());
    }

    /** Returns the number of characters in the name and the document. */
    @Override
    public int size() {
        String document = swap.document();
        return swap.name().value().length() + (document == null ? 0 : document.length());
    }
}
