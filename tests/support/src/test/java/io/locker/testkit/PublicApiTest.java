package io.locker.testkit;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.LogLockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testkit.contract.ServiceLockSubject;
import io.locker.testkit.contract.StoreLockSubject;
import io.locker.testkit.contract.VersionedLockSubject;
import io.locker.testsupport.compatibility.ApiContract;
import java.nio.file.Path;
import java.util.List;

/** Checks what the test kit offers to authors of backends against {@code api.txt}. */
class PublicApiTest extends ApiContract {

    @Override
    protected Path module() {
        return super.module().resolve("../../testkit").normalize();
    }

    @Override
    protected List<Class<?>> types() {
        return List.of(
                StoreContract.class,
                StoreSubject.class,
                VersionedStoreContract.class,
                VersionedOutageContract.class,
                VersionedStoreSubject.class,
                VersionedLockSubject.class,
                LogContract.class,
                ServiceContract.class,
                LockContract.class,
                RunsReducedContract.class,
                LockSubject.class,
                StoreLockSubject.class,
                LogLockSubject.class,
                ServiceLockSubject.class);
    }
}
