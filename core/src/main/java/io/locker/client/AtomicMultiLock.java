package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.MultiHold;
import io.locker.api.MultiLock;
import io.locker.api.NotPermittedException;
import io.locker.api.Release;
import io.locker.hold.AcquireOptionValidation;
import io.locker.hold.ClaimWaits;
import io.locker.hold.LeakDetectingHold;
import io.locker.internal.holding.ForwardingHold;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.Demand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Several locks of a backend that orders them all: one claim, granted in all of them or in none, with one token. */
final class AtomicMultiLock implements MultiLock {
    private final Acquirer acquirer;
    private final List<LockName> names;

    /** The names must be distinct and sorted. */
    AtomicMultiLock(Acquirer acquirer, List<LockName> names) {
        this.acquirer = acquirer;
        this.names = names;
    }

    @Override
    public List<LockName> names() {
        return names;
    }

    private AcquireAttempt acquiring(AcquireOptions options, LockOperation.WaitMode waitMode) {
        return acquirer.attempt(new AcquireParameters(
                names.get(0),
                Demand.of(LockMode.EXCLUSIVE),
                AcquireOptionValidation.check(options, waitMode),
                waitMode,
                names.subList(1, names.size()),
                null,
                false,
                false));
    }

    @Override
    public MultiHold acquire(AcquireOptions options) throws InterruptedException {
        ClaimWaits.throwIfInterrupted();
        return holds(LeakDetectingHold.of(
                acquiring(options, LockOperation.WaitMode.QUEUE).start().awaitHold()));
    }

    @Override
    public Optional<MultiHold> tryAcquire() {
        return acquiring(AcquireOptions.defaults(), LockOperation.WaitMode.TRY)
                .start()
                .join()
                .map(LeakDetectingHold::of)
                .map(this::holds);
    }

    private MultiHold holds(LeakDetectingHold whole) {
        AtomicInteger left = new AtomicInteger(names.size());
        return new AtomicMultiHold(
                whole,
                names.stream()
                        .<Hold>map(name -> new PartialHold(whole, name, names.size() == 1, left))
                        .toList());
    }

    /** The hold on all locks of one claim. */
    private record AtomicMultiHold(LeakDetectingHold whole, List<Hold> holds) implements MultiHold {
        @Override
        public FencingToken token(String name) {
            if (holds.stream().noneMatch(hold -> hold.name().value().equals(name))) {
                throw new IllegalArgumentException("The multi-lock does not include this name. name=" + name);
            }
            return whole.token();
        }

        @Override
        public boolean isValid() {
            return holds.stream().allMatch(Hold::isValid);
        }

        @Override
        public void check() {
            holds.forEach(Hold::check);
        }

        @Override
        public CompletableFuture<Loss> lost() {
            return whole.lost();
        }

        @Override
        public Release release() {
            return whole.release();
        }

        @Override
        public CompletableFuture<Release> releaseAsync() {
            return whole.releaseAsync();
        }

        @Override
        public void close() {
            whole.close();
        }
    }

    /**
     * The hold on one of several locks that one claim acquired; it is lost together with the others. Releasing the last
     * of them releases the whole claim, which makes up for any release that did not reach the backend.
     */
    private static final class PartialHold implements ForwardingHold {
        private final LeakDetectingHold whole;
        private final LockName name;
        private final boolean only;
        /** The number of locks that the holder has not yet released. */
        private final AtomicInteger left;

        private final AtomicBoolean released = new AtomicBoolean();
        private volatile boolean isFree;

        PartialHold(LeakDetectingHold whole, LockName name, boolean only, AtomicInteger left) {
            this.whole = whole;
            this.name = name;
            this.only = only;
            this.left = left;
        }

        @Override
        public Hold delegate() {
            return whole;
        }

        @Override
        public LockName name() {
            return name;
        }

        @Override
        public boolean isValid() {
            return !released.get() && whole.isValid();
        }

        @Override
        public Duration remaining() {
            return released.get() ? Duration.ZERO : whole.remaining();
        }

        @Override
        public void check() {
            whole.check();
            if (released.get()) {
                throw new IllegalStateException("The hold was released. name=" + name.value() + " token=" + token());
            }
        }

        @Override
        public void attach(String text, Duration keepFor) {
            if (!only) {
                throw notPermitted("A value cannot be attached to part of a multi-lock; acquire the lock separately.");
            }
            whole.attach(text, keepFor);
        }

        @Override
        public Optional<LockInfo.AttachedValue> attached() {
            return only ? whole.attached() : Optional.empty();
        }

        private NotPermittedException notPermitted(String sentence) {
            return new NotPermittedException(sentence + " name=" + name.value(), null);
        }

        @Override
        public Hold upgrade(AcquireOptions options) {
            throw notPermitted("A multi-lock cannot be upgraded; it is already exclusive.");
        }

        @Override
        public Optional<Hold> tryUpgrade() {
            throw notPermitted("A multi-lock cannot be upgraded; it is already exclusive.");
        }

        @Override
        public Hold downgrade(LockMode mode) {
            throw notPermitted("A multi-lock cannot be downgraded.");
        }

        @Override
        public Release release() {
            give();
            return left.get() == 0 ? whole.release() : releasePart();
        }

        @Override
        public CompletableFuture<Release> releaseAsync() {
            give();
            return left.get() == 0 ? whole.releaseAsync() : whole.later(this::releasePart);
        }

        /** Marks this part as released, before the backend confirms it. */
        private void give() {
            if (released.compareAndSet(false, true)) {
                left.decrementAndGet();
            }
        }

        /** Sends the release to the backend, or resends it if an earlier attempt failed. */
        private Release releasePart() {
            if (isFree) {
                return Release.RELEASED;
            }
            Release release = whole.releaseOne(name);
            isFree = release == Release.RELEASED;
            return release;
        }

        @Override
        public void close() {
            try {
                release();
            } catch (LockException e) {
                // The end of the session frees it: there is nothing that a caller of close could do.
            }
        }
    }
}
