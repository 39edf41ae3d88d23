package io.locker.jdbc.postgresql;

import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;

final class PostgresStoreContractTest extends StoreContract {

    @Override
    protected StoreSubject newSubject() {
        return new PostgresStoreSubject(PostgresTestSchema.usedAgainOn(TestServers.shared(PostgresLaunchConfig.PLAIN)));
    }

    /** A PostgreSQL backend in a schema of the test. */
    static final class PostgresStoreSubject implements StoreSubject {
        private final PostgresTestSchema testSchema;

        PostgresStoreSubject(PostgresTestSchema testSchema) {
            this.testSchema = testSchema;
        }

        @Override
        public StoreBackend open() {
            return testSchema.open();
        }

        @Override
        public void pass(Duration time) {
            Await.letPass(time);
        }

        @Override
        public void close() {
            testSchema.close();
        }
    }
}
