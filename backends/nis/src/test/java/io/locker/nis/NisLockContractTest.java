package io.locker.nis;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testkit.contract.StoreLockSubject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The lock contract on a real NIS master. */
@RunsReducedContract
@Tag("ci")
class NisLockContractTest extends LockContract {
    @TempDir
    private Path folder;

    @Override
    protected LockSubject newSubject() throws IOException {
        NisTestDomain domain = new NisTestDomain(folder);
        return new StoreLockSubject(domain::store) {
            @Override
            public Optional<String> address() {
                return Optional.of(domain.address());
            }

            // The sweep has to see a dead holder twice, a minute apart; the contract does not wait that long.
            @Override
            public Optional<List<String>> leftovers() {
                return Optional.empty();
            }

            @Override
            public boolean supportsManyWrites() {
                return false;
            }

            @Override
            public void close() {
                domain.close();
            }
        };
    }
}
