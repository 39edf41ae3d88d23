package io.locker.server.remote;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.ServiceLockSubject;
import io.locker.testsupport.ContractVariant;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The lock contract over TLS, as a user with all the necessary permissions. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@ContractVariant
final class SecuredLockContractTest extends LockContract {
    private SecuredNode place;

    @BeforeAll
    void start(@TempDir Path root) {
        place = new SecuredNode(root);
    }

    @AfterAll
    void stop() {
        place.close();
    }

    @Override
    protected LockSubject newSubject() {
        return new Subject(place);
    }

    /** The server as seen by clients, including those in other processes. */
    private static final class Subject extends ServiceLockSubject {
        private final SecuredNode place;

        Subject(SecuredNode place) {
            super(options -> RemoteTestSupport.open(place.uri(), options.requestTimeout()));
            this.place = place;
        }

        @Override
        public Optional<String> address() {
            return Optional.of(place.uri());
        }

        @Override
        public Optional<List<String>> leftovers() {
            return Optional.of(place.leftovers());
        }
    }
}
