package io.locker.jdbc.postgresql;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testsupport.ContractVariant;
import io.locker.testsupport.server.PgBouncerLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** The lock contract behind PgBouncer in transaction mode, where all clients share a few connections to the server. */
@RunsReducedContract
@Tag("slow")
@ContractVariant
final class PgBouncerLockContractTest extends LockContract {
    private static final int CONNECTIONS = 4;

    @Override
    protected LockSubject newSubject() {
        TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);
        TestServer pooler = TestServers.shared(new PgBouncerLaunchConfig(server.port(), CONNECTIONS, "transaction"));
        return new PostgresLockSubject(PostgresTestSchema.usedAgainOn(server), pooler);
    }
}
