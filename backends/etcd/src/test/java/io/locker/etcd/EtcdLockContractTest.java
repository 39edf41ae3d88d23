package io.locker.etcd;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import org.junit.jupiter.api.Tag;

/** The lock contract on etcd. */
@RunsReducedContract
@Tag("ci")
final class EtcdLockContractTest extends LockContract {
    @Override
    protected LockSubject newSubject() {
        return EtcdTestStore.shared().lockSubject();
    }
}
