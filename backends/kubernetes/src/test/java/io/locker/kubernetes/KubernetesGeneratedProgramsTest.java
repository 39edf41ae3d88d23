package io.locker.kubernetes;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import org.junit.jupiter.api.Tag;

/** Generated programs on Kubernetes. */
@Tag("slow")
final class KubernetesGeneratedProgramsTest extends GeneratedProgramsContract {

    @Override
    protected LockSubject newSubject() {
        return new KubernetesLockContractTest().newSubject();
    }
}
