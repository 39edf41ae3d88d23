package io.locker.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.memory.VirtualTime;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The monitor with its thread, on a virtual clock. */
final class MonitorTest {
    private final FakeSource source = new FakeSource().set("a", "holder", "waiter");
    private final VirtualTime time = new VirtualTime();
    private final AtomicInteger rounds = new AtomicInteger();
    private final AtomicLong nextRoundAt = new AtomicLong();
    private final Monitor monitor = new Monitor(source, Monitor.INTERVAL, new RoundCounter());

    /** The reader sets one timer after each round. */
    private final class RoundCounter implements TimeSource {
        @Override
        public long nanos() {
            return time.nanos();
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            Timer timer = time.at(atNanos, task);
            nextRoundAt.set(atNanos);
            rounds.incrementAndGet();
            return timer;
        }
    }

    @AfterEach
    void close() {
        monitor.close();
    }

    private View start() {
        int before = rounds.get();
        monitor.look(null);
        Await.until("the first round", () -> rounds.get() > before);
        return monitor.look(null);
    }

    private View nextRound() {
        int before = rounds.get();
        time.advance(Monitor.INTERVAL);
        Await.until("the next round", () -> rounds.get() > before);
        return monitor.look(null);
    }

    @Test
    void theLoadDoesNotGrowWithViewers() {
        start();
        source.requests.set(0);
        nextRound();
        assertThat(source.requests.getAndSet(0)).isEqualTo(2);

        for (int viewer = 0; viewer < 1_000; viewer++) {
            monitor.look(viewer % 2 == 0 ? null : name -> true);
            monitor.watch(new LockName("opened/" + viewer));
        }
        assertThat(source.requests).hasValue(0);
        source.locksRead.set(0);
        nextRound();

        assertThat(source.requests).hasValue(3);
        assertThat(source.locksRead).hasValue(1 + 50);
    }

    @Test
    void theReaderRunsOnlyWhileThereIsAViewer() {
        assertThat(source.requests).hasValue(0);
        start();

        Await.until("the reader closes the source", () -> {
            time.advance(Monitor.IDLE);
            return source.closes.get() > 0;
        });

        Await.until("a look starts it again", () -> monitor.look(null).state() == View.State.LIVE);
        assertThat(monitor.look(null).events())
                .extracting(Event::kind)
                .containsExactly(Event.Kind.STARTED, Event.Kind.PAUSED, Event.Kind.STARTED);
    }

    private void unattendedRound() {
        int before = rounds.get();
        time.advance(Monitor.INTERVAL.multipliedBy(2));
        Await.until("the next round", () -> rounds.get() > before);
    }

    @Test
    void aLateViewerLearnsWhatWasObservedWithoutViewers() {
        monitor.keepObserving();
        Await.until("the first round", () -> rounds.get() > 0);
        for (int round = 0; round < 15; round++) {
            unattendedRound();
        }

        View view = monitor.look(null);

        assertThat(view.elapsed(view.overview().locks().get(0).longestWait().orElseThrow()))
                .hasSeconds(30);
        assertThat(monitor.waiterHistory()).hasSize(7).containsOnly(OptionalInt.of(1));
    }

    @Test
    void withoutViewersTheMonitorReadsFewerLocksLessOften() {
        IntStream.range(0, 3_000).forEach(number -> source.set("lock/" + number, "holder"));
        monitor.keepObserving();
        Await.until("the first round", () -> rounds.get() > 0);
        source.locksRead.set(0);
        assertThat(Duration.ofNanos(nextRoundAt.get() - time.nanos())).isEqualTo(Monitor.INTERVAL.multipliedBy(2));

        unattendedRound();

        assertThat(rounds).hasValue(2);
        assertThat(source.locksRead).hasValue(1_000 + 1);
    }

    @Test
    void anOutageFreezesTheLastStateUntilTheBackendReturns() {
        start();
        nextRound();
        source.failWith(new BackendUnavailableException("The store is gone.", null));
        nextRound();

        View during = nextRound();
        assertThat(during.state()).isEqualTo(View.State.UNAVAILABLE);
        assertThat(during.error()).hasValue("The store is gone.");
        assertThat(during.overview().scan().read()).isEqualTo(1);
        assertThat(during.overview().scan().complete()).isTrue();
        assertThat(during.age()).hasValue(Duration.ofSeconds(2));
        assertThat(during.elapsed(during.overview().locks().get(0).longestWait().orElseThrow()))
                .hasSeconds(1);

        source.failWith(null);
        source.remove("a");
        View after = nextRound();
        assertThat(after.state()).isEqualTo(View.State.LIVE);
        assertThat(after.overview().locks()).isEmpty();
        assertThat(after.events())
                .extracting(Event::kind)
                .containsOnlyOnce(Event.Kind.UNAVAILABLE, Event.Kind.RECOVERED);
    }

    @Test
    void aReadThatHangsIsAnOutageAndDoesNotBlockViewers() {
        start();
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> answer = new CompletableFuture<>();
        source.perLock = () -> {
            entered.complete(null);
            answer.join();
        };
        try {
            time.advance(Monitor.INTERVAL);
            Await.until("the reader is in the backend", entered::isDone);
            time.advance(Duration.ofSeconds(4));

            assertThat(monitor.look(null).error())
                    .hasValue("The backend has not responded to the current read request. seconds=4");
        } finally {
            answer.complete(null);
        }
    }
}
