package io.locker.testsupport.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class ParallelTestLimitTest {
    private final ParallelTestLimit limit = new ParallelTestLimit();

    private int startAllThatMay() {
        int started = 0;
        while (started < 100 && limit.tryAcquire()) {
            started++;
        }
        return started;
    }

    @Test
    void twoTestsRunEvenOnAnOverloadedMachine() {
        limit.adjust(true);

        assertThat(startAllThatMay()).isEqualTo(2);
    }

    @Test
    void theLimitDoesNotGrowWhileNoTestRuns() {
        for (int step = 0; step < 50; step++) {
            limit.adjust(false);
        }

        assertThat(startAllThatMay()).isEqualTo(2);
    }

    @Test
    void theLimitGrowsByOneAtLowLoadAndShrinksUnderOverload() {
        startAllThatMay();
        for (int step = 0; step < 5; step++) {
            limit.adjust(false);
            assertThat(startAllThatMay()).isOne();
        }

        for (int step = 0; step < 5; step++) {
            limit.adjust(true);
            limit.release();
            assertThat(startAllThatMay()).isZero();
        }
    }

    @Test
    void aWaitingTestStartsWhenAnotherEnds() throws Exception {
        FutureTask<Boolean> third = waitingTest();

        limit.release();

        assertThat(Await.get(third)).isTrue();
    }

    @Test
    void aWaitingTestStartsWhenThereIsRoom() throws Exception {
        FutureTask<Boolean> third = waitingTest();

        limit.adjust(false);

        assertThat(Await.get(third)).isTrue();
    }

    private FutureTask<Boolean> waitingTest() {
        startAllThatMay();
        FutureTask<Boolean> test = new FutureTask<>(() -> {
            limit.acquire();
            return true;
        });
        Thread thread = new Thread(test);
        thread.start();
        Await.until("the test waits", () -> thread.getState() == Thread.State.WAITING);
        return test;
    }
}
