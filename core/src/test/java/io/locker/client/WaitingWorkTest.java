package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.driver.ClaimHandle;
import io.locker.driver.ClientSettings;
import io.locker.driver.SessionDriver;
import io.locker.memory.MemoryBackendProvider;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.LogBackend;
import io.locker.spi.PartitionedLog;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The holder of a lock does the work of those who wait, through real clients and threads. */
@Timeout(180)
class WaitingWorkTest {
    private static final LockName NAME = new LockName("counter");

    private final Map<String, LockClient> clients = new HashMap<>();

    @AfterEach
    void close() {
        clients.values().forEach(LockClient::close);
    }

    private LockClient client(String scheme, String who) {
        return clients.computeIfAbsent(who, absent -> open(scheme + ":waiting-work"));
    }

    private static LockClient open(String uri) {
        Duration timeout = Duration.ofSeconds(10);
        TimeSource time = TimeSource.system();
        ClientSettings settings = new ClientSettings(Duration.ofSeconds(20), timeout, "test", time, false);
        Backend backend = new MemoryBackendProvider().open(new OpenRequest(BackendUri.parse(uri), timeout, time));
        return backend instanceof StoreBackend store
                ? new LockClient(store, settings)
                : new LockClient(PartitionedLog.of(List.of((LogBackend) backend)), settings);
    }

    /** One claim, with its first answer. */
    private static final class Ask {
        private final CompletableFuture<ClaimUpdate> answer = new CompletableFuture<>();
        private final CompletableFuture<ClaimUpdate> queued = new CompletableFuture<>();
        private final ClaimHandle handle;

        Ask(LockClient client, String work) {
            SessionDriver session =
                    client.backend().openSession(NAME, client.context().lease());
            ClaimId id = new ClaimId(session.id(), session.nextClaim());
            Claim claim = new Claim(id, Demand.exclusive(), ClaimOrigin.NONE, work, List.of());
            handle = session.adapter()
                    .want(
                            NAME,
                            session,
                            new LockOperation.Acquire(claim, LockOperation.WaitMode.QUEUE),
                            (from, update) ->
                                    (update instanceof ClaimUpdate.Queued ? queued : answer).complete(update));
            handle.driver().drive(() -> false);
        }

        ClaimUpdate answer() throws Exception {
            return answer.get(20, TimeUnit.SECONDS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "memory-log"})
    void theHolderSeesAndSettlesWaitingWork(String scheme) throws Exception {
        LockClient a = client(scheme, "a");
        Ask holder = new Ask(a, "add 1");
        assertThat(holder.answer()).isInstanceOf(ClaimUpdate.Granted.class);
        Ask near = new Ask(a, "add 2");
        near.queued.get(20, TimeUnit.SECONDS);
        Ask far = new Ask(client(scheme, "b"), "add 3");
        far.queued.get(20, TimeUnit.SECONDS);
        Ask last = new Ask(client(scheme, "b"), "add 4");
        last.queued.get(20, TimeUnit.SECONDS);
        ClaimHandle own = holder.handle;

        assertThat(settles(own, Map.of(near.handle.id(), "3"))).startsWith("add 2");
        assertThat(settles(own, Map.of(far.handle.id(), "6"))).containsExactly("add 3", "add 4");

        assertThat(near.answer()).isEqualTo(new ClaimUpdate.Settled(near.handle.id(), "3"));
        assertThat(far.answer()).isEqualTo(new ClaimUpdate.Settled(far.handle.id(), "6"));
        assertThat(own.driver().waitingWork(own)).extracting(Claim::payload).containsExactly("add 4");
        release(own);
        assertThat(last.answer()).isInstanceOf(ClaimUpdate.Granted.class);
        release(last.handle);
        assertThat(a.lock(NAME, LockMode.EXCLUSIVE).inspect().isFree()).isTrue();
    }

    /** Hands results over, and returns the work that waited before. */
    private static List<String> settles(ClaimHandle own, Map<ClaimId, String> results) throws Exception {
        List<Claim> waiting = own.driver().waitingWork(own);
        CompletableFuture<ClaimUpdate> settled = own.change(new LockOperation.Settle(own.id(), results, false));
        own.driver().drive(settled::isDone);
        assertThat(settled.get(20, TimeUnit.SECONDS)).isEqualTo(new ClaimUpdate.Done(own.id()));
        return waiting.stream().map(Claim::payload).toList();
    }

    private static void release(ClaimHandle own) throws Exception {
        own.driver().want(new LockOperation.Release(own.id(), 0));
        own.driver().drive(own.end()::isDone);
        assertThat(own.end().get(20, TimeUnit.SECONDS)).isEqualTo(new ClaimUpdate.Released(own.id(), true));
    }
}
