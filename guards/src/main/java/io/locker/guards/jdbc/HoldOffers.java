package io.locker.guards.jdbc;

import io.locker.api.Hold;
import io.locker.guards.Offer;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The offers of some holds, with which {@link JdbcGuard#checkWithSnapshot} does what {@link GuardTable#admitHolds}
 * does. A framework calls that public method, so that a test can stub or verify it. Not public API.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class HoldOffers extends AbstractList<Offer> {
    final List<Hold> holds;
    final @Nullable Duration waitTime;

    /**
     * Creates the offers of a call.
     *
     * @param holds of one client, which are checked in the order of their names
     * @param waitTime what is left of the call's wait time; null for the wait time with which the holds were acquired
     */
    public HoldOffers(List<Hold> holds, @Nullable Duration waitTime) {
        this.holds = List.copyOf(holds);
        this.waitTime = waitTime;
    }

    @Override
    public Offer get(int index) {
        return Offer.of(holds.get(index));
    }

    @Override
    public int size() {
        return holds.size();
    }
}
