package io.locker.views;

import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.Release;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A hold that Locker owns and shows to the program's code. Locker releases it after that code has returned. */
public final class BorrowedHold implements Hold {
    private final Hold hold;
    private final Runnable beforeChange;
    private final Runnable onRelease;

    private BorrowedHold(Hold hold, Runnable beforeChange, Runnable onRelease) {
        this.hold = hold;
        this.beforeChange = beforeChange;
        this.onRelease = onRelease;
    }

    /** For the body of a leader. It cannot change the hold, and a release resigns. */
    static Hold ofLeader(Hold hold, Leadership leadership) {
        Runnable refuse = () -> {
            throw new IllegalStateException(
                    "The hold of a leader belongs to its election. name=" + hold.name() + " token=" + hold.token());
        };
        return new BorrowedHold(hold, refuse, leadership::resign);
    }

    /**
     * Returns the hold for the worker of a merge point. A release does nothing: a batch counts only if the hold
     * outlasts it, so the same operations would come again without end.
     *
     * @param hold the hold of the turn
     * @return what the worker sees
     */
    public static Hold ofWorker(Hold hold) {
        return new BorrowedHold(hold, () -> {}, () -> {});
    }

    @Override
    public LockName name() {
        return hold.name();
    }

    @Override
    public LockMode mode() {
        return hold.mode();
    }

    @Override
    public FencingToken token() {
        return hold.token();
    }

    @Override
    public String session() {
        return hold.session();
    }

    @Override
    public boolean isValid() {
        return hold.isValid();
    }

    @Override
    public Duration remaining() {
        return hold.remaining();
    }

    @Override
    public void check() {
        hold.check();
    }

    @Override
    public CompletableFuture<Loss> lost() {
        return hold.lost();
    }

    @Override
    public void onDanger(Duration before, Runnable act) {
        hold.onDanger(before, act);
    }

    @Override
    public void onContended(Runnable act) {
        hold.onContended(act);
    }

    @Override
    public void attach(String text, Duration keepFor) {
        beforeChange.run();
        hold.attach(text, keepFor);
    }

    @Override
    public Optional<LockInfo.AttachedValue> attached() {
        return hold.attached();
    }

    @Override
    public Hold upgrade(AcquireOptions options) throws InterruptedException {
        beforeChange.run();
        return hold.upgrade(options);
    }

    @Override
    public Optional<Hold> tryUpgrade() {
        beforeChange.run();
        return hold.tryUpgrade();
    }

    @Override
    public Hold downgrade(LockMode mode) {
        beforeChange.run();
        return hold.downgrade(mode);
    }

    @Override
    public Release release() {
        boolean held = hold.isValid();
        onRelease.run();
        return held ? Release.RELEASED : Release.ALREADY_LOST;
    }

    @Override
    public CompletableFuture<Release> releaseAsync() {
        return CompletableFuture.completedFuture(release());
    }

    @Override
    public void close() {
        onRelease.run();
    }

    @Override
    public String toString() {
        return hold.toString();
    }
}
