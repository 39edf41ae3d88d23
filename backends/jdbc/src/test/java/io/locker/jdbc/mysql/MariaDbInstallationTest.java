package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlTestSchema.takeOnce;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An installation starts from any part of the schema, and tokens go on rising. */
@Tag("ci")
final class MariaDbInstallationTest {
    /** Lists a statement that drops it for each table and procedure. */
    private static final String DROPS = """
            select concat('drop table ', table_name) from information_schema.tables where table_schema = database()
            union all select concat('drop procedure ', routine_name) from information_schema.routines
              where routine_schema = database() order by 1""";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachLostObjectIsCreatedAgain(boolean byScript) {
        try (MysqlTestSchema schema = MysqlTestSchema.empty(TestServers.shared(new MariaDbLaunchConfig()))) {
            long last = takeOnce(schema.address());
            List<String> drops = schema.run(DROPS);
            assertThat(drops).hasSizeGreaterThan(20);

            for (String drop : drops) {
                schema.run(drop);
                if (byScript) {
                    schema.runScript(MysqlOptions.defaults().script());
                } else {
                    schema.openWithQuietPeriod(Duration.ZERO).close();
                }

                assertThat(schema.run(DROPS)).as(drop).isEqualTo(drops);
                long next = takeOnce(schema.address());
                assertThat(next).as(drop).isGreaterThan(last);
                last = next;
            }
        }
    }
}
