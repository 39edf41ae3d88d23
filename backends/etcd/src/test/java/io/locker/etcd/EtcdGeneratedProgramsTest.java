package io.locker.etcd;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import org.junit.jupiter.api.Tag;

/** Generated programs on etcd. */
@Tag("slow")
final class EtcdGeneratedProgramsTest extends GeneratedProgramsContract {
    @Override
    protected LockSubject newSubject() {
        return EtcdTestStore.shared().lockSubject();
    }
}
