package io.locker.jdbc.portable;

import io.locker.testkit.VersionedStoreContract;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.server.FirebirdLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;

/** The contract of versioned stores on Firebird. */
@Tag("slow")
final class FirebirdItemContractTest extends VersionedStoreContract {
    @Override
    protected VersionedStoreSubject createSubject() {
        return TestDatabase.at(TestServers.shared(new FirebirdLaunchConfig()).url());
    }
}
