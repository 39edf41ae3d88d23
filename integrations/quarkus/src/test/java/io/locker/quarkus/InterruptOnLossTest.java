package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.JobState;
import io.locker.api.LockLostException;
import io.locker.test.TestLocker;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.enterprise.event.Startup;
import jakarta.transaction.Transactional;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InterruptOnLossTest {
    @AutoClose
    private final TestLocker locks = new TestLocker();

    private final Calls calls = new Calls(Mails.class, locks.locker(), Map.of());

    static class Mails {
        @Locked("a")
        void method(Object argument) {}

        @Scheduled(every = "1h")
        @LockedJob("a")
        void job(ScheduledExecution execution) {}

        @Locked("inner")
        @Transactional
        void inner() {}

        @Locked(value = "a", interruptOnLoss = false)
        void undisturbedMethod(Object argument) {}

        @Scheduled(every = "1h")
        @LockedJob(value = "a", interruptOnLoss = false)
        void undisturbedJob(ScheduledExecution execution) {}
    }

    private Callable<Boolean> losingAndWaiting(long millis) {
        return () -> {
            locks.breakLock("a");
            calls.holds.get().lost().join();
            return new CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS);
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"method", "job"})
    void aLossInterruptsTheMethodButNotItsCaller(String method) {
        assertThatThrownBy(() -> calls.call(method, losingAndWaiting(60_000), (Object) null))
                .isInstanceOf(LockLostException.class)
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
        assertThat(locks.locker().job("a").inspect().runs()).allMatch(run -> run.state() == JobState.FAILED);
    }

    private void loseInInnerCall(Runnable loss) {
        assertThatThrownBy(() -> calls.call("inner", () -> {
                    loss.run();
                    return new CountDownLatch(1).await(1, TimeUnit.MINUTES);
                }))
                .isInstanceOf(LockLostException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"method", "job"})
    void anInnerCallDoesNotUseUpTheInterruptOfItsCaller(String method) {
        Callable<Boolean> outer = () -> {
            loseInInnerCall(locks::expireHolds);
            return new CountDownLatch(1).await(1, TimeUnit.MINUTES);
        };
        assertThatThrownBy(() -> calls.call(method, outer, (Object) null))
                .isInstanceOf(LockLostException.class)
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void theLossOfAnInnerLockDoesNotInterruptItsCaller() throws Exception {
        Callable<Boolean> outer = () -> {
            loseInInnerCall(() -> locks.breakLock("inner"));
            return Thread.interrupted();
        };
        assertThat(calls.call("method", outer, (Object) null)).isEqualTo(false);
    }

    @Test
    void noAttemptOfAJobStartsUnderALostHold() {
        AtomicInteger attempts = new AtomicInteger();
        calls.attempts = 3;
        Callable<?> attempt = () -> {
            attempts.incrementAndGet();
            locks.breakLock("a");
            throw new ArithmeticException();
        };
        assertThatThrownBy(() -> calls.call("undisturbedJob", attempt, (Object) null))
                .isInstanceOf(LockLostException.class);
        assertThat(attempts).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"quarkus.datasource.jdbc.url", "quarkus.datasource.\"archive\".jdbc.url"})
    void aLossDoesNotInterruptBesideAnH2File(String property) {
        startWith(property, "jdbc:h2:./shop");
        assertThatThrownBy(() -> calls.call("method", losingAndWaiting(100), (Object) null))
                .isInstanceOf(LockLostException.class)
                .hasNoCause();
    }

    @Test
    void aLossInterruptsBesideAnH2InMemory() {
        startWith("quarkus.datasource.jdbc.url", "jdbc:h2:mem:shop");
        aLossInterruptsTheMethodButNotItsCaller("method");
    }

    private void startWith(String property, String url) {
        Config config =
                new SmallRyeConfigBuilder().withDefaultValue(property, url).build();
        new H2Files(config, locks::locker).start(new Startup());
    }

    @ParameterizedTest
    @ValueSource(strings = {"undisturbedMethod", "undisturbedJob"})
    void aMethodCanRefuseTheInterrupt(String method) {
        assertThatThrownBy(() -> calls.call(method, losingAndWaiting(100), (Object) null))
                .isInstanceOf(LockLostException.class)
                .hasNoCause();
    }
}
