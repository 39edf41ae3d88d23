package io.locker.jdbc.postgresql;

import io.locker.LockerOptions;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import io.locker.testsupport.server.PgBouncerLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The store behind PgBouncer in transaction mode, where all clients share one connection to the server. */
@Execution(ExecutionMode.SAME_THREAD)
@Tag("slow")
final class PgBouncerStoreContractTest extends StoreContract {

    @Override
    protected StoreSubject newSubject() {
        TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);
        TestServer pooler = TestServers.shared(PgBouncerLaunchConfig.inFrontOf(server));
        PostgresTestSchema testSchema = PostgresTestSchema.usedAgainOn(server);
        return new StoreSubject() {
            @Override
            public StoreBackend open() {
                return PostgresTestSchema.open(
                        testSchema.addressThrough(pooler, "listen=false"),
                        LockerOptions.defaults().requestTimeout());
            }

            @Override
            public void pass(Duration time) {
                Await.letPass(time);
            }

            @Override
            public void close() {
                testSchema.close();
            }
        };
    }
}
