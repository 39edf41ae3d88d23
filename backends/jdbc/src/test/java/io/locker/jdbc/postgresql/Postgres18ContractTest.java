package io.locker.jdbc.postgresql;

import io.locker.jdbc.postgresql.PostgresStoreContractTest.PostgresStoreSubject;
import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import io.locker.testsupport.server.ServerVersion;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** The short contract on PostgreSQL 18. */
@Tag("slow")
final class Postgres18ContractTest extends StoreContract {
    @Override
    protected StoreSubject newSubject() {
        return new PostgresStoreSubject(PostgresTestSchema.on(TestServers.shared(ServerVersion.POSTGRESQL_18)));
    }
}
