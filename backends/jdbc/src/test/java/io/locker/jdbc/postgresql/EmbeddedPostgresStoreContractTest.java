package io.locker.jdbc.postgresql;

import io.locker.jdbc.postgresql.PostgresStoreContractTest.PostgresStoreSubject;
import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** The store contract on the server from a Maven artifact, whose version differs from the installed one. */
@Tag("slow")
final class EmbeddedPostgresStoreContractTest extends StoreContract {

    @Override
    protected StoreSubject newSubject() {
        return new PostgresStoreSubject(io.locker.jdbc.postgresql.PostgresTestSchema.on(
                TestServers.shared(new EmbeddedPostgresLauncher(PostgresLaunchConfig.PLAIN))));
    }

    /** Launches PostgreSQL from the artifact, even if one is installed. */
    record EmbeddedPostgresLauncher(PostgresLaunchConfig kind) implements ServerLaunchConfig {
        @Override
        public String name() {
            return "postgresql-packed";
        }

        @Override
        public List<String> programs() {
            return List.of();
        }

        @Override
        public Optional<Path> unpack() throws IOException {
            return kind.unpack();
        }

        @Override
        public List<List<String>> prepare(ServerInstance instance) {
            return kind.prepare(instance);
        }

        @Override
        public List<String> command(ServerInstance instance) {
            return kind.command(instance);
        }

        @Override
        public String url(int port) {
            return kind.url(port);
        }

        @Override
        public boolean isReady(int port) {
            return kind.isReady(port);
        }
    }
}
