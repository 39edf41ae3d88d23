package io.locker.jdbc.file;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Generated programs on a file. */
@Tag("slow")
final class FileGeneratedProgramsTest extends GeneratedProgramsContract {
    @TempDir
    Path directory;

    @Override
    protected LockSubject newSubject() {
        return new FileLockSubject(directory.resolve("locks"));
    }
}
