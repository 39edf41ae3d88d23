package io.locker.shedlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.jdbc.portable.JdbcOptions;
import io.locker.testkit.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The provider on the data source that ShedLock's own JDBC provider would use. */
@Tag("ci")
class AnyDatabaseTest {
    private final DataSource database =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");

    /** Runs a job in a new instance of the application, and returns whether it got the lock. */
    private boolean runs(Duration lockAtLeastFor) {
        try (Locker locker = Locker.using(
                JdbcOptions.defaults().open(database, Await.SOON),
                LockerOptions.defaults().withRequestTimeout(Await.SOON))) {
            Optional<SimpleLock> lock = new LockerLockProvider(locker)
                    .lock(new LockConfiguration(Instant.now(), "job", Duration.ofHours(2), lockAtLeastFor));
            lock.ifPresent(SimpleLock::unlock);
            return lock.isPresent();
        }
    }

    @Test
    void lockAtLeastForOutlastsTheInstance() {
        assertThat(runs(Duration.ofHours(1))).isTrue();

        assertThat(runs(Duration.ZERO)).isFalse();
    }

    @Test
    void theJobRunsAgainAfterLockAtLeastFor() {
        assertThat(runs(Duration.ofMillis(300))).isTrue();

        Await.until("another instance runs the job", () -> runs(Duration.ZERO));
    }
}
