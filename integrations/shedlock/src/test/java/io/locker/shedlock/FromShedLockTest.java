package io.locker.shedlock;

import static io.locker.testsupport.migration.Call.LONG_LEASE;
import static io.locker.testsupport.migration.Call.SHORT_LEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.spring.Locked;
import io.locker.spring.LockedJob;
import io.locker.spring.OnBusy;
import io.locker.testkit.Await;
import io.locker.testsupport.migration.MigrationPage;
import io.locker.testsupport.migration.Rival;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.Scheduled;

/** The page about ShedLock, held against ShedLock itself on its own table. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
final class FromShedLockTest {
    private final String address = "memory:" + UUID.randomUUID();
    private final DataSource database = createDatabase();

    @AutoClose
    private final JobApplication withLongLease = new JobApplication(table("caller"), address, LONG_LEASE);

    @AutoClose
    private final JobApplication withShortLease = new JobApplication(table("caller"), address, SHORT_LEASE);

    @AutoClose
    private final Locker rival =
            Locker.open(address, LockerOptions.defaults().withLease(LONG_LEASE).withRequestTimeout(Await.EVENTUALLY));

    private final MigrationPage page = new MigrationPage(
            Path.of("../../docs/migrate/from-shedlock.md"),
            new ShedLockIdioms(
                            withLongLease,
                            withShortLease,
                            rivalOnTheTable(),
                            Rival.onLocker(name -> rival.lock(name).tryAcquire(), withLongLease.locker()))
                    .all());

    private static DataSource createDatabase() {
        DataSource database = new DriverManagerDataSource(
                "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000");
        new JdbcTemplate(database)
                .execute("create table shedlock (name varchar primary key, lock_until timestamp,"
                        + " locked_at timestamp, locked_by varchar)");
        return database;
    }

    private JdbcTemplateLockProvider table(String instance) {
        return new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
                .withJdbcTemplate(new JdbcTemplate(database))
                .withLockedByValue(instance)
                .usingDbTime()
                .build());
    }

    private Rival rivalOnTheTable() {
        LockProvider provider = table("rival");
        return new Rival(
                name -> provider.lock(new LockConfiguration(Instant.now(), name, LONG_LEASE, Duration.ZERO))
                        .map(lock -> lock::unlock),
                name -> new JdbcTemplate(database)
                        .update("update shedlock set lock_until = locked_at where name = ?", name));
    }

    @TestFactory
    List<DynamicTest> aTranslationDiffersOnlyAsThePageSays() {
        return page.compareOutcomes();
    }

    @Test
    void thePageHasARowForEachDifference() throws IOException {
        page.assertListsTheDifferences("A crash", "Clock");
    }

    @Test
    void eachRowOfTheMappingIsTried() throws IOException {
        page.assertEachMappingIsTried();
    }

    /** The scheduler has one thread, so the four methods are called in turn. */
    static class SpacedJobs {
        private final Map<String, Integer> runs = new ConcurrentHashMap<>();

        public int runs(String job) {
            return runs.getOrDefault(job, 0);
        }

        @Scheduled(fixedDelay = 50)
        public void withoutLock() {
            runs.merge("no lock", 1, Integer::sum);
        }

        @Scheduled(fixedDelay = 50)
        @SchedulerLock(name = "before", lockAtLeastFor = "20m")
        public void before() {
            runs.merge("ShedLock", 1, Integer::sum);
        }

        @Scheduled(fixedDelay = 50)
        @Locked(value = "after", onBusy = OnBusy.SKIP, holdAtLeast = "20m")
        public void after() {
            runs.merge("@Locked", 1, Integer::sum);
        }

        @Scheduled(fixedDelay = 50)
        @LockedJob("wrong")
        public void wrong() {
            runs.merge("@LockedJob", 1, Integer::sum);
        }
    }

    @Test
    void aLockAtLeastForBeyondTheScheduleNeedsHoldAtLeast() {
        try (JobApplication application = new JobApplication(table("caller"), address, LONG_LEASE)) {
            SpacedJobs jobs = application.create(SpacedJobs.class);

            Await.until(
                    Await.EVENTUALLY, "nine ticks", () -> jobs.runs("no lock") >= 9 && jobs.runs("@LockedJob") >= 9);

            assertThat(jobs.runs("ShedLock")).isOne();
            assertThat(jobs.runs("@Locked")).isOne();
        }
    }
}
