package io.locker.testsupport.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.MultiHold;
import io.locker.api.Release;
import io.locker.testsupport.programs.Step.Extra;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;

/** What a step has acquired. It occupies the step's names from its creation until its release. */
final class Held {
    private final Stage stage;
    private final Step step;

    /** A {@link Hold}, a {@link MultiHold} or a {@link Lock}. */
    private Object handle;

    private LockMode mode;
    private boolean isReleased;

    Held(Stage stage, Step step, Object handle) {
        this.stage = stage;
        this.step = step;
        this.handle = handle;
        mode = step.mode();
        step.names().forEach(name -> stage.occupancy(name).enter(step.mode(), step.permits()));
    }

    void reenter() {
        if (step.has(Extra.REENTER) && handle instanceof Lock lock) {
            lock.lock();
            try {
                Waits.pause(step, 100);
            } finally {
                lock.unlock();
            }
        }
    }

    /** Upgrades an update hold, or downgrades an exclusive one. The caller must hold no higher name. */
    void convert(Locker locker) throws Exception {
        if (!step.has(Extra.CONVERT) || isReleased || mode == LockMode.SHARED) {
            return;
        }
        if (handle instanceof Lock writeLock) {
            Lock readLock = locker.readWriteLock(stage.qualify(step.name())).readLock();
            readLock.lock();
            changeMode(LockMode.SHARED);
            writeLock.unlock();
            handle = readLock;
        } else if (mode == LockMode.UPDATE) {
            upgrade((Hold) handle).ifPresent(exclusive -> {
                handle = exclusive;
                changeMode(LockMode.EXCLUSIVE);
            });
        } else {
            changeMode(step.isEven() ? LockMode.SHARED : LockMode.UPDATE);
            handle = ((Hold) handle).downgrade(mode);
        }
    }

    private Optional<Hold> upgrade(Hold hold) throws Exception {
        AcquireOptions defaults = AcquireOptions.defaults();
        return switch (step.waiting()) {
            case TRY -> hold.tryUpgrade();
            case TIMEOUT -> Waits.block(step, () -> hold.upgrade(Waits.limit(step, defaults)));
            default -> Waits.block(step, () -> hold.upgrade(defaults));
        };
    }

    private void changeMode(LockMode next) {
        stage.occupancy(step.name()).convert(mode, next);
        mode = next;
    }

    /** Releases the locks, unless that has happened already. */
    void release() {
        if (isReleased) {
            return;
        }
        isReleased = true;
        step.names().forEach(name -> stage.occupancy(name).leave(mode, step.permits()));
        if (step.has(Extra.RELEASE_INTERRUPTED)) {
            Thread.currentThread().interrupt();
            releaseHandle();
            assertThat(Thread.interrupted())
                    .as("the interrupt outlasts the release")
                    .isTrue();
        } else {
            releaseHandle();
        }
    }

    private void releaseHandle() {
        if (handle instanceof Lock lock) {
            lock.unlock();
        } else if (handle instanceof Hold hold) {
            release(hold);
        } else if (!step.isEven()) {
            ((MultiHold) handle).holds().forEach(this::release);
        } else if (step.has(Extra.RELEASE_ASYNC)) {
            Future<?> _ = ((MultiHold) handle).releaseAsync();
        } else {
            assertThat(((MultiHold) handle).release()).isEqualTo(Release.RELEASED);
        }
    }

    private void release(Hold hold) {
        if (step.has(Extra.RELEASE_ASYNC)) {
            Future<?> _ = hold.releaseAsync();
        } else {
            assertThat(hold.release()).isEqualTo(Release.RELEASED);
        }
    }
}
