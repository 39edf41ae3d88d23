package io.locker.api;

import java.util.AbstractList;
import java.util.List;

/**
 * The unmodifiable waiters of a {@link LockInfo} that is reserved for a multi-lock. The list's type carries that mark,
 * as in {@link ElectionHolders}.
 */
final class ReservingWaiters extends AbstractList<LockInfo.Waiter> {
    private final List<LockInfo.Waiter> waiters;

    ReservingWaiters(List<LockInfo.Waiter> waiters) {
        this.waiters = List.copyOf(waiters);
    }

    @Override
    public LockInfo.Waiter get(int index) {
        return waiters.get(index);
    }

    @Override
    public int size() {
        return waiters.size();
    }
}
