package io.locker.kubernetes;

import io.locker.testkit.VersionedStoreContract;
import io.locker.testkit.VersionedStoreSubject;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class LeaseStoreContractTest extends VersionedStoreContract {
    @Override
    protected VersionedStoreSubject createSubject() {
        return KubernetesTestStore.shared();
    }
}
