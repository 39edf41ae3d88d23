package io.locker.redis;

import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import io.locker.testsupport.server.ServerVersion;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** The short contract on Valkey 9. */
@Tag("slow")
final class Valkey9ContractTest extends StoreContract {
    @Override
    protected StoreSubject newSubject() {
        return new RedisStoreSubject(new RedisTestStore(TestServers.shared(ServerVersion.VALKEY_9)));
    }
}
