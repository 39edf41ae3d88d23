package io.locker.server.raft;

import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;

/**
 * The timer that ends a candidate's election. SOFAJRaft sets it before the candidate has written its own vote, so this
 * timer asks only at the expiry how much more time the election needs.
 */
final class VoteTimer implements Timer {
    private final Timer timer;
    private final IntSupplier extraMillis;

    VoteTimer(Timer timer, IntSupplier extraMillis) {
        this.timer = timer;
        this.extraMillis = extraMillis;
    }

    @Override
    public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
        ExtensibleTimeout timeout = new ExtensibleTimeout(task);
        timer.newTimeout(due -> timeout.expireOrExtend(0), delay, unit);
        return timeout;
    }

    @Override
    public Set<Timeout> stop() {
        return timer.stop();
    }

    private enum State {
        PENDING,
        EXPIRED,
        CANCELLED
    }

    private final class ExtensibleTimeout implements Timeout {
        private final TimerTask task;
        private final AtomicReference<State> state = new AtomicReference<>(State.PENDING);

        ExtensibleTimeout(TimerTask task) {
            this.task = task;
        }

        void expireOrExtend(long grantedMillis) throws Exception {
            long needed = extraMillis.getAsInt();
            if (needed > grantedMillis && !isCancelled()) {
                timer.newTimeout(due -> expireOrExtend(needed), needed - grantedMillis, TimeUnit.MILLISECONDS);
            } else if (state.compareAndSet(State.PENDING, State.EXPIRED)) {
                task.run(this);
            }
        }

        @Override
        public Timer timer() {
            return VoteTimer.this;
        }

        @Override
        public TimerTask task() {
            return task;
        }

        @Override
        public boolean isExpired() {
            return state.get() == State.EXPIRED;
        }

        @Override
        public boolean isCancelled() {
            return state.get() == State.CANCELLED;
        }

        @Override
        public boolean cancel() {
            return state.compareAndSet(State.PENDING, State.CANCELLED);
        }
    }
}
