package io.locker.versioned;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore.Item;
import io.locker.testkit.Await;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which read of the revision floor a caller may rely on, if the client has one connection. */
final class SharedFloorReadTest {
    private static final long RAISED = 1L << 52;

    private final MemoryVersionedServer server = new MemoryVersionedServer(TimeSource.system(), Feature.BULK_WRITES);
    private final OpenRequest request =
            new OpenRequest(BackendUri.parse("test:"), Await.EVENTUALLY, TimeSource.system());
    private final CompletableFuture<Boolean> responsesResume = new CompletableFuture<>();
    private final AtomicInteger reads = new AtomicInteger();
    private final List<Thread> callers = new CopyOnWriteArrayList<>();
    private final StoreClient client = new StoreClient(new HeldStore(), request, Timing.of(request));
    private final RevisionFloor floor = floorOf(client);
    private volatile boolean isHeld;

    @AfterEach
    void resume() {
        responsesResume.complete(true);
    }

    @Test
    void queuedCallersShareOneReadThatBeganAfterTheirCalls() throws Exception {
        floor.raiseTo(1, client.newDeadline());
        client.verifyBulkWrites();
        isHeld = true;
        CompletableFuture<Long> first = nextRevision();
        Await.until("the old floor is read", () -> reads.get() == 1);
        StoreClient rival = new StoreClient(server.connect(TimeSource.system()), request, Timing.of(request));
        floorOf(rival).raiseTo(RAISED, rival.newDeadline());
        List<CompletableFuture<Long>> later =
                Stream.generate(this::nextRevision).limit(8).toList();
        Await.until(
                "all queue or read",
                () -> reads.get()
                                + callers.stream()
                                        .filter(caller -> caller.getState() == Thread.State.TIMED_WAITING)
                                        .count()
                        == 9);

        resume();

        Await.get(first);
        for (CompletableFuture<Long> revision : later) {
            assertThat(Await.get(revision)).isGreaterThan(RAISED);
        }
        assertThat(reads).hasValue(2);
    }

    private static RevisionFloor floorOf(StoreClient client) {
        return new RevisionFloor(client, new StoreTime(client.store(), TimeSource.system()));
    }

    private CompletableFuture<Long> nextRevision() {
        return CompletableFuture.supplyAsync(
                () -> {
                    callers.add(Thread.currentThread());
                    floor.refreshShared(client.newDeadline());
                    return floor.next(0);
                },
                task -> DaemonThreads.start("caller", task));
    }

    private final class HeldStore extends ForwardingVersionedStore {
        HeldStore() {
            super(server.connect(TimeSource.system()));
        }

        @Override
        public Optional<Item> get(String key, Duration timeout) {
            Optional<Item> item = super.get(key, timeout);
            if (isHeld) {
                reads.incrementAndGet();
                responsesResume.join();
            }
            return item;
        }
    }
}
