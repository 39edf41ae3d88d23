package io.locker.zookeeper;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import org.junit.jupiter.api.Tag;

/** Generated programs on ZooKeeper. */
@Tag("slow")
final class ZooKeeperGeneratedProgramsTest extends GeneratedProgramsContract {
    @Override
    protected LockSubject newSubject() {
        return ZooKeeperTestStore.shared().lockSubject();
    }
}
