package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Release;
import io.locker.testkit.Await;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The grants that the script names. */
final class PostgresGrantsTest {
    @Test
    void theGrantsSufficeWhenFunctionsAreNotPublic() throws InterruptedException {
        try (PostgresTestSchema testSchema = PostgresTestSchema.shared()) {
            String user = testSchema.schema() + "_user";
            String script =
                    PostgresOptions.defaults().withSchema(testSchema.schema()).script();
            testSchema.run(
                    "create role " + user + " login",
                    script.replace("-- grant ", "grant ").replace("to app_user;", "to " + user + ";"),
                    "revoke execute on all functions in schema SCHEMA from public");
            LockerOptions patient =
                    LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.SOON);

            try (Locker locker = Locker.open(testSchema.address().replace("postgres@", user + "@"), patient)) {
                assertThat(locker.lock("orders").acquire().release()).isEqualTo(Release.RELEASED);
            } finally {
                testSchema.run("drop owned by " + user, "drop role " + user);
            }
        }
    }
}
