package io.locker.internal.holding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a shutdown waits for, on a clock that jumps to the end of each wait. */
class RunningCallsTest implements TimeSource {
    private final RunningCalls calls = new RunningCalls(this);
    private final List<String> warnings = new ArrayList<>();
    private final CompletableFuture<Thread> closedOn = new CompletableFuture<>();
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

    /** Begins a call that is not on this thread, for which a shutdown would not wait. */
    private static RunningCalls.Call begin(RunningCalls owner, String name) {
        RunningCalls.Call call = owner.begin(name);
        call.detach();
        return call;
    }

    private void closeAfterLastCall() {
        calls.closeAfterLastCall(() -> closedOn.complete(Thread.currentThread()));
    }

    @Test
    void aWaitOfOverASecondSaysOnceWhatItWaitsForAndHowToStopIt() {
        begin(calls, "outbox");
        calls.stop(Duration.ofSeconds(20));

        calls.awaitCalls();
        calls.awaitCalls();

        assertThat(Duration.ofNanos(now)).hasSeconds(20);
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("ContextClosedEvent", "ShutdownEvent")
                .endsWith("names=[outbox] secondsLeft=19");
    }

    @Test
    void nothingIsAwaitedBeforeTheShutdown() {
        begin(calls, "outbox");

        calls.awaitStoppedCalls();

        assertThat(now).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, 25", "20, 25", "30, 35"})
    void aCallGetsFiveSecondsOnceAfterTheLimitAndTheDestroyMethods(long spent, long total) {
        begin(calls, "import");
        calls.stop(Duration.ofSeconds(20));
        now = Duration.ofSeconds(spent).toNanos();

        calls.awaitStoppedCalls();
        calls.awaitStoppedCalls();

        assertThat(Duration.ofNanos(now)).hasSeconds(total);
    }

    @Test
    void aDelayedRecordIsAwaitedButDoesNotKeepTheClientOpen() {
        calls.awaitAtShutdown(new CompletableFuture<>());
        calls.stop(Duration.ofSeconds(20));

        calls.awaitStoppedCalls();
        closeAfterLastCall();

        assertThat(Duration.ofNanos(now)).hasSeconds(20);
        assertThat(closedOn).isCompletedWithValue(Thread.currentThread());
    }

    @Test
    void theLastCallClosesTheClientEvenIfItBeganLate() throws Exception {
        RunningCalls.Call first = begin(calls, "import");
        closeAfterLastCall();
        assertThat(warnings).singleElement().asString().endsWith("names=[import]");

        RunningCalls.Call late = calls.begin("late");
        first.close();
        calls.begin("nested").close();
        calls.begin("nested again").close();
        assertThat(closedOn).isNotDone();
        late.close();

        assertThat(closedOn.get()).isNotSameAs(Thread.currentThread());
        assertThatThrownBy(() -> calls.begin("too late")).hasMessageContaining("has shut down");
    }

    @Test
    void theLastCallOfAChildClosesTheClientOfItsParent() throws Exception {
        RunningCalls child = new RunningCalls(this);
        calls.include(child);
        RunningCalls.Call call = begin(child, "import");

        closeAfterLastCall();
        assertThat(closedOn).isNotDone();
        call.close();

        closedOn.get();
        assertThatThrownBy(() -> child.begin("too late")).hasMessageContaining("has shut down");
    }
}
