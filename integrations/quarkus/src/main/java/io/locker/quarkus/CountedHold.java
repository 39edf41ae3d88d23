package io.locker.quarkus;

import io.locker.api.Hold;
import io.locker.api.NotPermittedException;
import io.locker.api.Release;
import io.locker.internal.framework.HoldUsers;
import io.locker.internal.holding.FixedModeHold;
import io.locker.internal.holding.RunningCalls;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A hold that calls and transactions share; the last of them releases it. The application can neither release it nor
 * change its mode, because they all rely on it.
 */
final class CountedHold extends FixedModeHold {
    private final HoldUsers users;

    CountedHold(Hold hold, RunningCalls.Call call) {
        super(hold);
        users = new HoldUsers(hold, call);
    }

    HoldUsers users() {
        return users;
    }

    /** Removes one user of each hold, and releases those together that have none left. */
    static void leave(List<CountedHold> holds) {
        HoldUsers.release(
                holds.stream().map(CountedHold::users).filter(HoldUsers::leave).toList());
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
