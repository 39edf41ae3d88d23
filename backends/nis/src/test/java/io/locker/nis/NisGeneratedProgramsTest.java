package io.locker.nis;

import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.StoreLockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Generated programs on a NIS master. */
@Tag("slow")
final class NisGeneratedProgramsTest extends GeneratedProgramsContract {
    @TempDir
    private Path folder;

    @Override
    protected LockSubject newSubject() throws IOException {
        NisTestDomain domain = new NisTestDomain(folder);
        return new StoreLockSubject(domain::store) {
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
