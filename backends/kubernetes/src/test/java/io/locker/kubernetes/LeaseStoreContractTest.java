package io.locker.kubernetes;

import io.locker.testkit.VersionedStoreContract;
import io.locker.testkit.VersionedStoreSubject;

final class LeaseStoreContractTest extends VersionedStoreContract {
    @Override
    protected VersionedStoreSubject createSubject() {
        return KubernetesTestStore.shared();
    }
}
