package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.spi.Capability;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The connections of a PostgreSQL backend that has no session. */
@Tag("ci")
final class PostgresIdleTest {
    private static final LockName NAME = new LockName("orders/42");
    private static final Duration LONG = Duration.ofMinutes(1);

    private final TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);
    private final PostgresTestSchema testSchema = PostgresTestSchema.on(server);
    private final PostgresProxy proxy = new PostgresProxy(server.port());
    private final StoreBackend store = PostgresTestSchema.open(proxy.through(testSchema.address()), LONG);

    @AfterEach
    void close() {
        store.close();
        proxy.close();
        testSchema.close();
    }

    @Test
    void aSuspendedStoreDisconnectsUntilItsNextSession() {
        store.suspend();
        Await.until(LONG, "all connections are closed", () -> proxy.connections() == 0);

        WakeRecorder recorder = new WakeRecorder();
        store.sessions().open(new NewSession("next", LONG, "holder"), recorder);
        if (store.capabilities().has(Capability.PUSH)) {
            Await.until("the listener is back", () -> recorder.gaps() > 0);
            store.post(NAME, List.of("claim"), Set.of("next"));
            Await.until("the wake-up arrives", () -> recorder.heard(NAME));
        }
    }

    @Test
    void opensTheNextSessionAlthoughTheServerHasClosedItsConnections() {
        store.sessions().open(new NewSession("first", LONG, "holder"), new WakeRecorder());
        store.sessions().close("first");
        proxy.cut();

        store.sessions().open(new NewSession("next", LONG, "holder"), new WakeRecorder());

        assertThat(store.sessions().beat("next")).isTrue();
    }
}
