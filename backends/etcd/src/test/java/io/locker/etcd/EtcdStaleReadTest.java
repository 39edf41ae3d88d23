package io.locker.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member answers reads from an earlier state, as it can after a pause. */
@Tag("ci")
final class EtcdStaleReadTest {

    private static final LockName NAME = new LockName("a");

    private final EtcdTestStore real = EtcdTestStore.shared();
    private final LaggingMember member = new LaggingMember(real);
    private final StoreBackend store = EtcdTestStore.open(member.address(), Await.SOON);

    EtcdStaleReadTest() throws IOException {
        store.sessions().open(new NewSession("live", Duration.ofMinutes(5), "holder"), new WakeRecorder());
        store.post(NAME, List.of("claim"), Set.of());
        member.lags = true;
    }

    @AfterEach
    void close() {
        store.close();
        member.close();
        real.close();
    }

    @Test
    void aStaleReadDoesNotDeclareALiveSessionDead() {
        assertThat(store.sessions().bury(Set.of("live", "dead"))).containsExactly("dead");
    }

    @Test
    void aStaleReadDoesNotEndTheClientsOwnSession() {
        assertThat(store.sessions().beat("live")).isTrue();
    }

    @Test
    void aStaleReadDoesNotHideALock() {
        assertThat(store.read(NAME).inbox()).hasSize(1);
        assertThat(store.names("", "", 10)).containsExactly(NAME);
    }
}
