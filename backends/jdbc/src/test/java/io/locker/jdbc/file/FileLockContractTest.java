package io.locker.jdbc.file;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.tiers.ReducedInPlainBuild;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** The lock contract on a file. */
@ReducedInPlainBuild
final class FileLockContractTest extends LockContract {
    @TempDir
    Path directory;

    @Override
    protected LockSubject newSubject() {
        return new FileLockSubject(directory.resolve("locks"));
    }
}
