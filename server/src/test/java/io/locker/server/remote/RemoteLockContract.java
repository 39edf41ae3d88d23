package io.locker.server.remote;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.ServiceLockSubject;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The lock contract on a server node that is shared by the whole suite. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
abstract class RemoteLockContract extends LockContract {
    private TestCluster cluster;

    @BeforeAll
    void start(@TempDir Path root) {
        cluster = TestCluster.start(root, 1);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Override
    protected LockSubject newSubject() {
        return new Subject(cluster);
    }

    /** The server as seen by clients, including those in other processes. */
    static final class Subject extends ServiceLockSubject {
        private final TestCluster cluster;

        Subject(TestCluster cluster) {
            super(options -> RemoteTestSupport.open(cluster.uri(), options.requestTimeout()));
            this.cluster = cluster;
        }

        @Override
        public Optional<String> address() {
            return Optional.of(cluster.uri());
        }

        @Override
        public Optional<List<String>> leftovers() {
            return Optional.of(cluster.leftovers());
        }
    }
}
