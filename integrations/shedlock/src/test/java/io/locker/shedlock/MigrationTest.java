package io.locker.shedlock;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedJob;
import io.locker.api.Hold;
import io.locker.test.TestLocker;
import io.locker.test.TestLockerConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The three steps of a rolling deploy, from ShedLock's own table. */
class MigrationTest {
    @AutoClose
    private final TestLocker locks = new TestLocker();

    private final DataSource database =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    private final LockProvider before = new JdbcTemplateLockProvider(database);
    private final LockProvider bridge = lockProvider(database, locks.locker());
    private final LockProvider after = new LockerLockProvider(locks.locker());
    private final LockConfiguration job = new LockConfiguration(Instant.now(), "job", ofHours(1), Duration.ZERO);

    // region shedlock-bridge
    @Bean
    LockProvider lockProvider(DataSource dataSource, Locker locker) {
        return new BridgeLockProvider(new JdbcTemplateLockProvider(dataSource), new LockerLockProvider(locker));
    }
    // endregion

    @EnableSchedulerLock(defaultLockAtMostFor = "1h")
    static class Application {
        // region shedlock-provider
        @Bean
        LockProvider lockProvider(Locker locker) {
            return new LockerLockProvider(locker);
        }
        // endregion
    }

    static class Job {
        @SchedulerLock(name = "job")
        public void run(AtomicInteger runs) {
            runs.incrementAndGet();
            LockExtender.extendActiveLock(ofHours(2), ofHours(1));
        }
    }

    @BeforeEach
    void createTable() {
        new JdbcTemplate(database)
                .execute("create table shedlock (name varchar primary key, lock_until timestamp,"
                        + " locked_at timestamp, locked_by varchar)");
    }

    @Test
    void anAnnotatedJobRunsOnceWithinItsMinimumHoldTime() {
        try (var context =
                new AnnotationConfigApplicationContext(TestLockerConfiguration.class, Application.class, Job.class)) {
            AtomicInteger runs = new AtomicInteger();
            context.getBean(Job.class).run(runs);
            context.getBean(Job.class).run(runs);
            assertThat(runs).hasValue(1);
        }
    }

    @Test
    void theBridgeExcludesBothTheOldAndTheNewProvider() {
        for (LockProvider neighbour : List.of(after, before)) {
            SimpleLock both = bridge.lock(job)
                    .orElseThrow()
                    .extend(ofHours(2), Duration.ZERO)
                    .orElseThrow();
            assertThat(neighbour.lock(job)).isEmpty();
            both.unlock();
            SimpleLock one = neighbour.lock(job).orElseThrow();
            assertThat(bridge.lock(job)).isEmpty();
            one.unlock();
        }
    }

    @Test
    void aFailureOfTheNewBackendFreesTheOldLock() {
        locks.refuseRequests();
        assertThatThrownBy(() -> bridge.lock(job)).isInstanceOf(BackendUnavailableException.class);
        assertThat(before.lock(job)).isPresent();
    }

    @Test
    void aJobThatLostOneLockKeepsTheOtherUntilItEnds() {
        SimpleLock both = bridge.lock(job).orElseThrow();
        locks.breakLock("job");
        assertThat(both.extend(ofHours(1), Duration.ZERO)).isEmpty();
        assertThat(before.lock(job)).isEmpty();
        both.unlock();
        assertThat(before.lock(job)).isPresent();
    }

    @Test
    void aTickRunsOnceWhicheverAnnotationComesFirst() throws InterruptedException {
        DistributedJob recorded = locks.locker().job("job");
        Instant second = Instant.EPOCH.plus(ofHours(1));
        assertThat(recorded.runOnceFor(Instant.EPOCH, second, Hold::check)).isTrue();
        assertThat(after.lock(job)).isEmpty();

        locks.advance(ofHours(1));
        after.lock(job).orElseThrow().unlock();
        assertThat(recorded.runOnceFor(second, Hold::check)).isFalse();
        locks.advance(ofHours(1));
        assertThat(recorded.inspectSchedule().missedCount()).isZero();
    }

    @Test
    void aRecordedRunCountsForLockAtLeastFor() throws InterruptedException {
        LockConfiguration spaced = new LockConfiguration(Instant.now(), "job", ofHours(2), ofHours(1));
        locks.locker().job("job").runNow(Hold::check);
        assertThat(after.lock(spaced)).isEmpty();
        locks.advance(ofHours(1));
        assertThat(after.lock(spaced)).isPresent();
    }
}
