package io.locker.mongodb;

import io.locker.testkit.VersionedStoreContract;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.server.ServerVersion;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** The short contract on MongoDB 6. */
@Tag("slow")
final class Mongo6ContractTest extends VersionedStoreContract {
    @Override
    protected VersionedStoreSubject createSubject() {
        return new MongoTestStore(TestServers.shared(ServerVersion.MONGODB_6).url());
    }
}
