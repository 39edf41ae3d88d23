package io.locker.zookeeper;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import org.junit.jupiter.api.Tag;

/** The lock contract on ZooKeeper. */
@RunsReducedContract
@Tag("ci")
final class ZooKeeperLockContractTest extends LockContract {
    @Override
    protected LockSubject newSubject() {
        return ZooKeeperTestStore.shared().lockSubject();
    }
}
