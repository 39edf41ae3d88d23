package io.locker.jdbc.mysql;

import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import io.locker.testsupport.server.MysqlLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** The store contract on MySQL. */
@Tag("slow")
final class MysqlStoreContractTest extends StoreContract {
    @Override
    protected StoreSubject newSubject() {
        return MysqlTestSchema.on(TestServers.shared(new MysqlLaunchConfig()));
    }
}
