package io.locker.internal.holding;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a shutdown waits for, on a clock that jumps to the end of each wait. */
class RunningCallsTest implements TimeSource {
    private final RunningCalls calls = new RunningCalls(this);
    private final List<String> warnings = new ArrayList<>();
    private long now;

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public Timer at(long atNanos, Runnable task) {
        now = atNanos;
        task.run();
        return () -> {};
    }

    @BeforeEach
    void collectWarnings() {
        calls.warnThrough(warnings::add);
    }

    @Test
    void aWaitOfOverASecondSaysOnceWhatItWaitsFor() {
        calls.beginTick("report", Object.class).orElseThrow().detach();
        calls.begin("outbox").detach();
        calls.stop(Duration.ofSeconds(20));

        calls.await(bean -> false);

        assertThat(Duration.ofNanos(now)).hasSeconds(20);
        assertThat(warnings).singleElement().asString().endsWith("names=[report] secondsLeft=19");
    }

    @Test
    void aPendingFutureGetsOnlyTheLastSecond() {
        calls.begin("outbox").detach();
        calls.stop(Duration.ofSeconds(20));

        calls.await(bean -> true);

        assertThat(calls.finish()).isFalse();
        assertThat(Duration.ofNanos(now)).hasSeconds(1);
        assertThat(warnings).singleElement().asString().endsWith("names=[outbox]");
    }

    /** Begins a call that has left its thread, so that only its method can make the shutdown wait. */
    private RunningCalls.Call begin(String method, String lock) {
        RunningCalls.Call call = calls.begin(lock);
        call.setMethod(method);
        call.detach();
        return call;
    }

    @Test
    void aCallIsAwaitedAlsoIfItsMethodFirstEndedAfterItBegan() {
        begin("export", "long");
        begin("relay", "outbox");
        begin("export", "short").close();
        calls.stop(Duration.ofSeconds(20));

        calls.await(bean -> false);

        assertThat(warnings).singleElement().asString().endsWith("names=[long] secondsLeft=19");
    }

    @Test
    void aLoopThatTheShutdownHasStoppedDoesNotMakeItWaitForItsTwin() {
        RunningCalls.Call stopped = begin("relay", "east");
        begin("relay", "west");
        calls.stop(Duration.ofSeconds(20));
        stopped.close();

        calls.await(bean -> false);

        assertThat(now).isZero();
    }

    @Test
    void aBacklogOfCallsIsAwaitedToItsEnd() {
        begin("step", "earlier").close();
        List<RunningCalls.Call> steps = new ArrayList<>(List.of(begin("step", "first")));
        calls.stop(Duration.ofSeconds(20));

        calls.await(bean -> false, beans -> {
            RunningCalls.Call running = steps.get(steps.size() - 1);
            if (steps.size() < 15) {
                steps.add(begin("step", "next"));
            }
            running.close();
            return false;
        });

        assertThat(steps).hasSize(15);
        assertThat(calls.isIdle()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 20", "18, 0, 23", "20, 0, 25", "30, 0, 35", "20, 10, 35"})
    void aCallGetsFiveSecondsAfterTheDestroyMethods(long spent, long destroying, long total) {
        begin("import", "earlier").close();
        begin("import", "endless");
        calls.stop(Duration.ofSeconds(20));
        now = Duration.ofSeconds(spent).toNanos();
        AtomicBoolean destroyed = new AtomicBoolean();

        calls.await(bean -> true, beans -> {
            boolean isFirst = !destroyed.getAndSet(true);
            now += isFirst ? Duration.ofSeconds(destroying).toNanos() : 0;
            return isFirst;
        });
        assertThat(destroyed).isTrue();
        assertThat(Duration.ofNanos(now)).hasSeconds(total);
    }

    @Test
    void aDelayedRecordIsAwaitedButKeepsNoLockTaken() {
        calls.awaitAtShutdown(new CompletableFuture<>());
        calls.stop(Duration.ofSeconds(20));

        calls.await(bean -> false);
        calls.await(bean -> true, beans -> true);

        assertThat(Duration.ofNanos(now)).hasSeconds(20);
        assertThat(calls.finish()).isTrue();
    }
}
