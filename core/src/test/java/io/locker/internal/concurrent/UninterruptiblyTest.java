package io.locker.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.locker.memory.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class UninterruptiblyTest {
    private final VirtualTime time = new VirtualTime();

    @Test
    void aPendingInterruptNeitherEndsTheWaitNorIsLost() {
        Semaphore free = new Semaphore(1);
        Thread.currentThread().interrupt();

        boolean taken = Uninterruptibly.until(System.nanoTime(), nanos -> free.tryAcquire(nanos, TimeUnit.NANOSECONDS));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(taken).isTrue();
    }

    @Test
    void anInterruptDoesNotMoveTheDeadline() {
        List<Long> waits = new ArrayList<>();

        long last = Uninterruptibly.until(time, time.nanos() + 100, nanos -> {
            waits.add(nanos);
            time.advance(Duration.ofNanos(60));
            if (nanos > 0) {
                throw new InterruptedException();
            }
            return nanos;
        });

        assertThat(Thread.interrupted()).isTrue();
        assertThat(last).isZero();
        assertThat(waits).containsExactly(100L, 40L, 0L);
    }

    @Test
    void aWaitThatFailsKeepsTheInterrupt() {
        Thread.currentThread().interrupt();

        assertThatIllegalStateException()
                .isThrownBy(() -> Uninterruptibly.until(time, time.nanos(), nanos -> {
                    if (Thread.interrupted()) {
                        throw new InterruptedException();
                    }
                    throw new IllegalStateException("The queue is closed.");
                }));

        assertThat(Thread.interrupted()).isTrue();
    }
}
