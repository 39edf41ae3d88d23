package io.locker.jdbc.mysql;

import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** The store contract on MariaDB. */
@Tag("ci")
final class MariaDbStoreContractTest extends StoreContract {
    @Override
    protected StoreSubject newSubject() {
        return MysqlTestSchema.on(TestServers.shared(new MariaDbLaunchConfig()));
    }
}
