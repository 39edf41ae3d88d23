package io.locker.kubernetes;

import io.locker.testsupport.ContendingProcessesContract;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class KubernetesProcessesTest extends ContendingProcessesContract {
    private final KubernetesTestStore store = KubernetesTestStore.shared();

    @Override
    protected String address() {
        return store.address();
    }

    @Override
    protected List<String> leftovers() {
        return store.leftovers();
    }
}
