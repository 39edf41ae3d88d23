package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.JobState;
import io.locker.api.LockLostException;
import io.locker.test.TestLocker;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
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

    @ParameterizedTest
    @ValueSource(strings = {"undisturbedMethod", "undisturbedJob"})
    void aMethodCanRefuseTheInterrupt(String method) {
        assertThatThrownBy(() -> calls.call(method, losingAndWaiting(100), (Object) null))
                .isInstanceOf(LockLostException.class)
                .hasNoCause();
    }
}
