package io.locker.server.process;

import io.locker.remote.ClusterAdminClient;
import io.locker.remote.ClusterAdminClient.View;
import io.locker.remote.RemoteBackendProvider;
import io.locker.server.OneAtATime;
import io.locker.service.ServiceConnector;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.ServiceLockSubject;
import io.locker.testsupport.ContractVariant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The lock contract on three nodes in separate processes. */
@OneAtATime
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@ContractVariant
final class ThreeProcessesLockContractTest extends LockContract {
    private ProcessCluster nodes;

    @BeforeAll
    void start() {
        nodes = ProcessCluster.start(3);
    }

    @AfterAll
    void stop() {
        nodes.close();
    }

    @Override
    protected LockSubject newSubject() {
        return new Subject(nodes);
    }

    /** The cluster as seen by clients, including those in other processes. */
    private static final class Subject extends ServiceLockSubject {
        private final ProcessCluster nodes;

        Subject(ProcessCluster nodes) {
            super(options -> (ServiceConnector) new RemoteBackendProvider()
                    .open(new OpenRequest(
                            BackendUri.parse(nodes.uri()), options.requestTimeout(), TimeSource.system())));
            this.nodes = nodes;
        }

        @Override
        public Optional<String> address() {
            return Optional.of(nodes.uri());
        }

        @Override
        public Optional<List<String>> leftovers() {
            try (ClusterAdminClient cluster = nodes.client()) {
                View leader = cluster.status().stream()
                        .flatMap(node -> node.view().stream())
                        .filter(View::serves)
                        .findFirst()
                        .orElseThrow();
                return Optional.of(Stream.of(
                                leader.table().locks() > 0
                                        ? "locks " + leader.table().locks()
                                        : "",
                                leader.table().sessions() > 0
                                        ? "sessions " + leader.table().sessions()
                                        : "")
                        .filter(left -> !left.isEmpty())
                        .toList());
            }
        }
    }
}
