package io.locker.jdbc.portable;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code locker doctor} finds through JDBC. */
@Tag("ci")
final class JdbcExaminerTest extends HealthContract {
    @Test
    void theUrlOfAnH2ServerShowsThatItIsNotEncrypted() {
        String url = TestServers.shared(new H2LaunchConfig()).url();
        Locker.open(url).close();

        assertThat(examine(url).results()).anyMatch(result -> result.detail().endsWith(" encrypted=false"));
    }

    @Test
    @Plants(Question.RESTART)
    void delayedCommitsAreFound(@TempDir Path folder) {
        String url = "jdbc:hsqldb:file:" + folder + "/db;hsqldb.lock_file=false";
        TestDatabase database = TestDatabase.at(url);
        try {
            database.run("set files write delay false");
            assertThat(examine(url).checks(Status.SOUND)).contains(Check.DURABILITY);

            database.run("set files write delay true");
            assertThat(examine(url).checks(Status.FINDING)).contains(Check.DURABILITY);
        } finally {
            database.run("shutdown");
        }
    }
}
