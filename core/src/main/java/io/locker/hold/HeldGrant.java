package io.locker.hold;

import io.locker.api.Loss;
import io.locker.driver.ClaimHandle;
import io.locker.driver.HoldListener;
import io.locker.internal.work.LossWatch;
import io.locker.internal.work.WatchedHold;
import io.locker.protocol.ClaimUpdate;
import io.locker.spi.TimeSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the events of one grant to its current hold. A change of mode replaces the hold, but this object stays
 * registered with the session and the claim, so neither can miss the grant between two holds.
 *
 * <p>An event is recorded before it is forwarded, and a new hold becomes current before the record is read. A
 * concurrent event therefore reaches the new hold on at least one of the two threads.
 */
public final class HeldGrant implements HoldListener, WatchedHold {
    private final AtomicReference<@Nullable Cause> loss = new AtomicReference<>();
    private volatile List<LossWatch> watches = List.of();
    private volatile ClientHold current;
    private volatile boolean contended;
    private volatile boolean releasedAfterWork;

    private record Cause(Loss.Reason reason, String detail) {}

    HeldGrant(ClientHold first) {
        current = first;
    }

    ClientHold current() {
        return current;
    }

    /** Makes a hold the current one, and repeats the events that it has missed. Must precede any use of that hold. */
    void passTo(ClientHold successor) {
        current = successor;
        Cause cause = loss.get();
        if (cause != null) {
            successor.onLoss(cause.reason, cause.detail);
        } else if (contended) {
            successor.onContention();
        }
    }

    @Override
    public synchronized void addWatch(LossWatch watch) {
        watches = watches.isEmpty()
                ? List.of(watch)
                : Stream.concat(watches.stream(), Stream.of(watch)).toList();
    }

    @Override
    public synchronized void removeWatch(LossWatch watch) {
        watches = watches.size() == 1 && watches.contains(watch)
                ? List.of()
                : watches.stream().filter(other -> !other.equals(watch)).toList();
    }

    void tellWatches() {
        watches.forEach(LossWatch::onLoss);
    }

    @Override
    public @Nullable Loss knownLoss() {
        ClientHold latest = current;
        return latest.isValid() || latest.lifecycle().isReleased() ? null : latest.loss();
    }

    @Override
    public TimeSource time() {
        return current.client().time();
    }

    @Override
    public boolean mayInterrupt() {
        return current.client().interruptsOnLoss();
    }

    /** Returns the running work for which a closing client must keep the grant. */
    public List<LossWatch> work() {
        return watches.stream().filter(LossWatch::needsLocks).toList();
    }

    /** Releases the grant of a lost hold when its work has ended, or at the end of its maximum hold time. */
    public void releaseAfter(CompletableFuture<?> work, LostGrantReleases releases) {
        ClientHold lost = current;
        CompletableFuture<?> due = work.copy();
        if (lost.lifecycle().hasEnd()) {
            TimeSource.Timer timer = time().at(lost.lifecycle().endsAt(), () -> due.complete(null));
            CompletableFuture<?> _ = due.thenRun(timer::cancel);
        }
        CompletableFuture<?> _ = due.thenRun(() -> {
            releasedAfterWork = true;
            releases.release(lost);
        });
    }

    /** Returns whether a closing client has kept the grant for its work, and is now releasing it. */
    boolean isReleasedAfterWork() {
        return releasedAfterWork;
    }

    /** Says whether a loss is logged, for an owner that knows when work runs under the grant. */
    public void logLoss(boolean logged) {
        current.log().setLossLogged(logged);
    }

    /** Forgets the waiters reported so far, because a downgrade may admit them. */
    void forgetContention() {
        contended = false;
    }

    @Override
    public void lose(Loss.Reason reason, String detail) {
        loss.compareAndSet(null, new Cause(reason, detail));
        Cause first = Objects.requireNonNull(loss.get());
        current.onLoss(first.reason, first.detail);
    }

    void onUpdate(ClaimHandle from, ClaimUpdate update) {
        if (update instanceof ClaimUpdate.Lost lost) {
            current.loseGrant(lost.reason(), lost.detail());
        } else {
            contended = true;
            current.onContention();
        }
    }
}
