package io.locker.kubernetes;

import static io.locker.testkit.Await.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.failure.RetryPolicy;
import io.locker.kubernetes.ScriptedApiServer.Reply;
import io.locker.kubernetes.ScriptedApiServer.Request;
import io.locker.memory.VirtualTime;
import io.locker.spi.ChangeFeed;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new client on a server that has not loaded the Roles yet. The client's clock stands still. */
final class StartingApiServerTest {
    private static final Put WRITE = new Put("lkey", "uid/7", "value", Set.of());
    private static final Reply DENIED = forbidden("User cannot update resource");
    private static final Reply READY = new Reply(200, "ok");

    private final ScriptedApiServer server = new ScriptedApiServer();
    private final TestCertificate login = KubernetesLaunchConfig.certificate();
    private final String address = server.address() + "&cert=" + login.certificate() + "&key=" + login.key();
    private final VirtualTime time = new VirtualTime();
    private final LeaseStore store = LeaseStore.of(KubernetesTestStore.request(address, time));

    @AfterEach
    void close() {
        store.close();
        server.close();
    }

    private static Reply forbidden(String message) {
        return new Reply(403, "{\"message\":\"" + message + "\"}");
    }

    private static Reply notReady(int status) {
        return status == 403 ? forbidden("forbidden: User cannot get path /readyz") : new Reply(status, "failed");
    }

    private void answer(Reply toReadiness, Reply toOthers) {
        server.answer(request -> request.uri().equals("/readyz") ? toReadiness : toOthers);
    }

    private static void assertOutage(Runnable call) {
        assertThat(catchRuntimeException(call::run))
                .isInstanceOf(BackendUnavailableException.class)
                .matches(RetryPolicy::mayPass)
                .hasMessageStartingWith("The API server may be starting");
    }

    /** The status 0 stands for a server that hangs up. */
    @ParameterizedTest
    @ValueSource(ints = {403, 500, 0})
    void theDenialOfAServerThatIsNotReadyIsAnOutageAtFirst(int status) {
        answer(status == 0 ? Reply.HANG_UP : notReady(status), DENIED);

        assertOutage(() -> store.put(WRITE, EVENTUALLY));

        time.advance(ApiErrors.STARTUP);
        assertThatThrownBy(() -> store.put(WRITE, EVENTUALLY)).isInstanceOf(NotPermittedException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 404})
    void anyOtherDenialIsBlamedOnTheRoleAtOnce(int status) {
        answer(new Reply(status, ""), DENIED);

        assertThatThrownBy(() -> store.put(WRITE, EVENTUALLY))
                .isInstanceOf(NotPermittedException.class)
                .hasMessageContaining("lease-role.yaml");
    }

    @Test
    void aServerThatHasJustBecomeReadyIsAskedAgain() {
        server.answer(request -> switch (server.requests().size()) {
            case 1 -> DENIED;
            case 2 -> READY;
            default -> Reply.ABSENT;
        });

        assertThat(store.put(WRITE, EVENTUALLY)).isEmpty();
        assertThat(server.requests()).extracting(Request::method).containsExactly("PUT", "GET", "PUT");
    }

    @Test
    void anAdmissionPluginThatIsNotReadyIsAnOutage() {
        answer(READY, forbidden("leases is forbidden: not yet ready to handle request"));

        assertOutage(() -> store.put(WRITE, EVENTUALLY));
    }

    @Test
    void aWatchThatAStartingServerDeniesCausesNoWarning() {
        answer(notReady(403), forbidden("User cannot watch resource"));
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(LeaseFeed.class.getName());
        log.setFilter(line -> warnings.add(line.getMessage()));

        try (LeaseStore running = LeaseStore.of(KubernetesTestStore.request(address))) {
            running.changeFeed().orElseThrow().subscribe("me", new ChangeFeed.Listener() {
                @Override
                public void changed(String key) {}

                @Override
                public void gap() {}
            });
            Await.until(EVENTUALLY, "the feed watches again", () -> watches() > 1);
        } finally {
            log.setFilter(null);
        }

        assertThat(warnings).noneMatch(warning -> warning.contains(":" + server.port()));
    }

    private long watches() {
        return server.requests().stream()
                .filter(request -> request.uri().contains("watch"))
                .count();
    }

    @Test
    void doctorDoesNotBlameTheRoleWhileTheServerStarts() {
        answer(notReady(500), new Reply(201, "{\"status\":{\"allowed\":false}}"));

        assertOutage(() -> Examination.of(new KubernetesBackendProvider(), address));
    }

    @Test
    void doctorNamesMissingVerbsIfReadinessIsHidden() {
        answer(notReady(403), new Reply(201, "{\"status\":{\"allowed\":false}}"));

        assertThat(Examination.of(new KubernetesBackendProvider(), address).findings())
                .anyMatch(finding -> finding.contains("The user lacks verbs"));
    }
}
