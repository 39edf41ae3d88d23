package io.locker.mongodb;

import io.locker.testsupport.server.ServerVersion;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** The statements of a batch on MongoDB 6. */
@Tag("slow")
final class Mongo6BulkWriteTest extends MongoBulkWriteTest {
    @Override
    MongoTestStore newPlace() {
        return new MongoTestStore(TestServers.shared(ServerVersion.MONGODB_6).url());
    }
}
