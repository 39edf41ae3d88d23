package io.locker.test;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedJob;
import io.locker.api.Hold;
import io.locker.api.JobState;
import io.locker.api.LockLostException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A user tests a job without sleeping. */
@ExtendWith(LockerExtension.class)
class JobUnderTestTest {
    private static final Instant FRIDAY = Instant.parse("2021-01-01T03:00:00Z");

    @Test
    void theReportRunsOnceADay(TestLocker locks) throws Exception {
        // region test-job
        DistributedJob job = locks.locker().job("report");
        assertThat(job.runOncePer(ofHours(20), Hold::check)).isTrue();
        assertThat(job.runOncePer(ofHours(20), Hold::check)).isFalse();
        locks.advance(ofDays(2));
        assertThat(job.inspect().state()).isEqualTo(JobState.OVERDUE);
        // endregion
        assertThat(job.runOncePer(ofHours(20), Hold::check)).isTrue();
    }

    @Test
    void aJobIsOverdueOnlyAfterItsNextTick(TestLocker locks) throws Exception {
        DistributedJob job = locks.locker().job("report");
        job.runOnceFor(FRIDAY, FRIDAY.plus(ofDays(3)), Hold::check);
        locks.advance(ofDays(3));
        assertThat(job.inspect().state()).isEqualTo(JobState.SUCCEEDED);
        locks.advance(ofHours(2));
        assertThat(job.inspect().state()).isEqualTo(JobState.OVERDUE);
    }

    @Test
    void aRunOfATickHangsAfterTheGracePeriod(TestLocker locks) throws Exception {
        DistributedJob job = locks.locker().job("report");
        job.runOnceFor(FRIDAY, FRIDAY.plus(ofDays(1)), Hold::check);
        locks.advance(ofDays(1));
        job.runOnceFor(FRIDAY.plus(ofDays(1)), FRIDAY.plus(ofDays(2)), hold -> {
            locks.advance(ofMinutes(40));
            assertThat(job.inspect().state()).isEqualTo(JobState.RUNNING);
            locks.advance(ofMinutes(40));
            assertThat(job.inspect().state()).isEqualTo(JobState.OVERDUE);
        });
    }

    @Test
    void aBusyLockIsASkipButAnOutageIsAnError(TestLocker locks) throws Exception {
        DistributedJob job = locks.locker().job("report");
        locks.holdElsewhere("report");
        assertThat(job.runOnceFor(FRIDAY, Hold::check)).isFalse();
        locks.refuseRequests();
        assertThatThrownBy(() -> job.runOnceFor(FRIDAY, Hold::check)).isInstanceOf(BackendUnavailableException.class);
    }

    @Test
    void aRunThatOutlastsItsLeaseHasFailed(TestLocker locks) {
        DistributedJob job = locks.locker().job("report");
        assertThatThrownBy(() -> job.runNow(hold -> locks.expireHolds())).isInstanceOf(LockLostException.class);
        assertThat(job.inspect().state()).isEqualTo(JobState.FAILED);
    }

    @Test
    void anInterruptedRunIsStillRecorded(TestLocker locks) throws Exception {
        DistributedJob job = locks.locker().job("report");
        job.runNow(hold -> Thread.currentThread().interrupt());
        assertThat(Thread.interrupted()).isTrue();
        assertThat(job.inspect().state()).isEqualTo(JobState.SUCCEEDED);
    }

    @Test
    void anOutageAfterTheWorkDoesNotFailTheCall(TestLocker locks) throws Exception {
        assertThat(locks.locker().job("report").runOnceFor(FRIDAY, hold -> locks.refuseRequests()))
                .isTrue();
    }

    @Test
    void threadsThatPassTheLockOnSeeEachOthersRuns(TestLocker locks) throws Exception {
        DistributedJob job = locks.locker().job("report");
        List<JobState> states = new CopyOnWriteArrayList<>();
        Callable<Boolean> caller = () -> {
            job.runNow(hold -> states.add(job.inspect().state()));
            return job.runOncePer(ofHours(1), hold -> states.add(job.inspect().state()));
        };
        ExecutorService threads = Executors.newFixedThreadPool(8);
        for (Future<Boolean> call : threads.invokeAll(Collections.nCopies(16, caller))) {
            call.get();
        }
        threads.shutdown();
        assertThat(states).hasSize(17).containsOnly(JobState.RUNNING);
    }

    @Test
    void theDeadlineDoesNotDependOnTheLastRunsDuration(TestLocker locks) throws Exception {
        DistributedJob job = locks.locker().job("report");
        job.runOnceFor(FRIDAY, FRIDAY.plus(ofDays(1)), hold -> locks.advance(ofHours(6)));
        locks.advance(ofHours(20));
        assertThat(job.inspect().state()).isEqualTo(JobState.OVERDUE);
        job.runOnceFor(FRIDAY.plus(ofDays(2)), FRIDAY.plus(ofDays(3)), Hold::check);
        assertThat(job.inspectSchedule().missedCount()).isOne();
    }

    @Test
    void aPauseStopsAllButARunOutOfTurn(TestLocker locks) throws Exception {
        DistributedJob job = locks.locker().job("report");
        job.runOncePer(ofHours(1), Hold::check);
        job.pause();
        job.runNow(Hold::check);
        locks.advance(ofDays(1));
        assertThat(job.runOncePer(ofHours(1), Hold::check)).isFalse();
        assertThat(job.runOnceFor(FRIDAY, Hold::check)).isFalse();
        job.resume();
        assertThat(job.inspect().runs()).hasSize(2);
        assertThat(job.inspect().state()).isEqualTo(JobState.SUCCEEDED);
        locks.advance(ofHours(3));
        assertThat(job.inspect().state()).isEqualTo(JobState.OVERDUE);
    }
}
