package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.Release;
import io.locker.hold.ClientHold;
import io.locker.hold.LeakDetectingHold;
import io.locker.internal.holding.HoldOrigin;
import io.locker.internal.work.LossWatch;
import io.locker.internal.work.WatchedHold;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A hold that borrows the grant of a {@link KeptLock}, with a token of its own. It either gives the grant back, or
 * becomes an ordinary hold and forwards everything to that. Both happen under the mutex of the kept lock.
 *
 * <p>Losses, attached values and changes of mode are thus implemented only once, in the ordinary hold.
 */
final class KeptHold implements Hold, HoldOrigin.Known, WatchedHold {

    private final KeptLock lock;
    private final ClientHold grant;
    private final long token;
    private final long takenAt;
    /** Tells observers that the hold has given the grant back; null if there are none. */
    private final @Nullable CompletableFuture<Optional<Loss.Reason>> returned;

    private final Thread taker = Thread.currentThread();
    private final CompletableFuture<Loss> lost = new CompletableFuture<>();
    private volatile long waitTimeNanos = Long.MAX_VALUE;
    private volatile boolean released;
    private volatile @Nullable LeakDetectingHold ordinary;
    private @Nullable List<Consumer<Hold>> subscriptions;

    KeptHold(
            KeptLock lock,
            ClientHold grant,
            long token,
            long takenAt,
            @Nullable CompletableFuture<Optional<Loss.Reason>> returned) {
        this.lock = lock;
        this.grant = grant;
        this.token = token;
        this.takenAt = takenAt;
        this.returned = returned;
    }

    ClientHold grant() {
        return grant;
    }

    /** Records the borrower's wait time, which can differ from that of the grant. */
    void acquiredWith(AcquireOptions options) {
        waitTimeNanos = options.waitAtMost().map(Duration::toNanos).orElse(Long.MAX_VALUE);
    }

    void markReleased() {
        released = true;
        if (returned != null) {
            returned.complete(Optional.empty());
        }
    }

    void becomeOrdinary() {
        LeakDetectingHold own = LeakDetectingHold.takeOver(grant, token(), takenAt, taker);
        ordinary = own;
        CompletableFuture<?> _ = own.lost().thenAccept(lost::complete);
        if (subscriptions != null) {
            subscriptions.forEach(subscription -> subscription.accept(own));
        }
    }

    /** Makes this an ordinary hold and returns that; null if it has given the grant back. */
    private @Nullable LeakDetectingHold toOrdinary() {
        lock.ifBorrowedBy(this, lock::end);
        return ordinary;
    }

    private Hold requireOrdinary() {
        Hold own = toOrdinary();
        if (own == null) {
            throw new IllegalStateException("The hold was released. name=" + name().value() + " token=" + token);
        }
        return own;
    }

    /** A waiter makes the hold an ordinary one first, so a subscription can wait until then. */
    private void subscribe(Consumer<Hold> subscription) {
        boolean waits = lock.ifBorrowedBy(this, () -> {
            subscriptions = subscriptions != null ? subscriptions : new ArrayList<>();
            subscriptions.add(subscription);
        });
        Hold own = ordinary;
        if (!waits && own != null) {
            subscription.accept(own);
        }
    }

    @Override
    public void addWatch(LossWatch watch) {
        grant.heldGrant().addWatch(watch);
    }

    @Override
    public void removeWatch(LossWatch watch) {
        grant.heldGrant().removeWatch(watch);
    }

    /** A hold that has given the grant back cannot lose it. */
    @Override
    public @Nullable Loss knownLoss() {
        return released || isValid() || toOrdinary() == null
                ? null
                : grant.heldGrant().knownLoss();
    }

    @Override
    public TimeSource time() {
        return grant.heldGrant().time();
    }

    @Override
    public boolean mayInterrupt() {
        return grant.heldGrant().mayInterrupt();
    }

    @Override
    public HoldOrigin origin() {
        return grant.origin();
    }

    @Override
    public long waitTimeNanos() {
        return waitTimeNanos;
    }

    @Override
    public long requestLimitNanos() {
        return grant.requestLimitNanos();
    }

    @Override
    public long heldNanos() {
        return time().nanos() - takenAt;
    }

    @Override
    public long leaseNanos() {
        return grant.leaseNanos();
    }

    @Override
    public LockName name() {
        return grant.name();
    }

    @Override
    public LockMode mode() {
        return LockMode.EXCLUSIVE;
    }

    @Override
    public FencingToken token() {
        return new FencingToken(token);
    }

    @Override
    public String session() {
        return grant.session();
    }

    @Override
    public boolean isValid() {
        return !released && grant.isValid();
    }

    @Override
    public Duration remaining() {
        return released ? Duration.ZERO : grant.remaining();
    }

    @Override
    public void check() {
        if (!isValid()) {
            requireOrdinary().check();
        }
    }

    @Override
    public void extend(Duration maxHold, Duration holdAtLeast) {
        requireOrdinary().extend(maxHold, holdAtLeast);
    }

    /** Unlike a copy, the returned future is forgotten as soon as its owner completes or cancels it. */
    @Override
    public CompletableFuture<Loss> lost() {
        CompletableFuture<Loss> own = new CompletableFuture<>();
        CompletableFuture<?> _ = lost.acceptEither(own, own::complete);
        return own;
    }

    @Override
    public void onDanger(Duration before, Runnable act) {
        Hold own = toOrdinary();
        if (own != null) {
            own.onDanger(before, act);
        }
    }

    @Override
    public void onContended(Runnable act) {
        Objects.requireNonNull(act, "act");
        subscribe(own -> own.onContended(act));
    }

    @Override
    public void attach(String text, Duration keepFor) {
        requireOrdinary().attach(text, keepFor);
    }

    @Override
    public Optional<LockInfo.AttachedValue> attached() {
        return Optional.empty(); // a lock with a value is not kept
    }

    @Override
    public Hold upgrade(AcquireOptions options) throws InterruptedException {
        return requireOrdinary().upgrade(options);
    }

    @Override
    public Optional<Hold> tryUpgrade() {
        return requireOrdinary().tryUpgrade();
    }

    @Override
    public Hold downgrade(LockMode mode) {
        return requireOrdinary().downgrade(mode);
    }

    @Override
    public Release release() {
        lock.release(this);
        Hold own = ordinary;
        return own == null ? Release.RELEASED : own.release();
    }

    @Override
    public CompletableFuture<Release> releaseAsync() {
        lock.release(this);
        Hold own = ordinary;
        return own == null ? lock.releasedLater() : own.releaseAsync();
    }

    @Override
    public void close() {
        lock.release(this);
        Hold own = ordinary;
        if (own != null) {
            own.close();
        }
    }

    @Override
    public String toString() {
        Hold own = ordinary;
        return own != null
                ? own.toString()
                : "Hold[name=" + name().value() + " mode=" + mode() + " token=" + token + " state="
                        + (released ? "RELEASED" : "HELD") + "]";
    }
}
