package io.locker.server.remote;

import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.programs.GeneratedProgramsContract;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Generated programs on the lock server. */
@Tag("slow")
final class RemoteGeneratedProgramsTest extends GeneratedProgramsContract {
    private TestCluster cluster;

    @BeforeEach
    void start(@TempDir Path root) {
        cluster = TestCluster.start(root, 1);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Override
    protected LockSubject newSubject() {
        return new RemoteLockContract.Subject(cluster);
    }
}
