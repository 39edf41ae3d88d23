package io.locker.quarkus;

import io.locker.api.Hold;
import io.locker.api.NotPermittedException;
import io.locker.api.Release;
import io.locker.internal.holding.BatchableHold;
import io.locker.internal.holding.FixedModeHold;
import io.locker.internal.holding.RunningCalls;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A hold that calls and transactions share; the last of them releases it. The application can neither release it nor
 * change its mode, because they all rely on it.
 */
final class CountedHold extends FixedModeHold {
    private final RunningCalls.Call call;
    private final AtomicInteger users = new AtomicInteger(1);

    CountedHold(Hold hold, RunningCalls.Call call) {
        super(hold);
        this.call = call;
    }

    /** Adds a user, or returns false if the last one has left. A transaction can end on another thread at any time. */
    boolean enter() {
        return users.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    /** Removes one user of each hold, and releases those together that have none left. */
    static void leave(List<CountedHold> holds) {
        List<CountedHold> unused = holds.stream()
                .filter(hold -> hold.users.decrementAndGet() == 0)
                .sorted(Comparator.comparing(CountedHold::name))
                .toList();
        try {
            BatchableHold.closeAll(unused.stream().map(hold -> hold.delegate()).toList());
        } finally {
            unused.forEach(hold -> hold.call.close());
        }
    }

    @Override
    public Release release() {
        throw refusal();
    }

    @Override
    public CompletableFuture<Release> releaseAsync() {
        return CompletableFuture.failedFuture(refusal());
    }

    /** Does nothing, because this method must not throw. */
    @Override
    public void close() {}

    @Override
    protected NotPermittedException refusal() {
        return new NotPermittedException(
                "A @Locked method cannot release its hold or change its mode; use the Locker bean instead. name="
                        + name(),
                null);
    }
}
