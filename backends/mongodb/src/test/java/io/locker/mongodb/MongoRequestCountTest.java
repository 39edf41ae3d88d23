package io.locker.mongodb;

import static io.locker.api.AcquireOptions.within;
import static java.util.Collections.frequency;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoNamespace;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandStartedEvent;
import com.mongodb.event.CommandSucceededEvent;
import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.versioned.VersionedBackend;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts requests as the driver sends them. */
@Tag("ci")
final class MongoRequestCountTest {
    private static final int CYCLES = 5;
    private static final int THREADS = 16;
    private static final int HAND_OVERS = 60;
    private static final int ORDERED_HAND_OVERS = 12;
    private static final Set<String> STREAM_COMMANDS = Set.of("aggregate", "getMore", "killCursors");

    private final Queue<String> commands = new ConcurrentLinkedQueue<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger deliveredEvents = new AtomicInteger();
    private final AtomicInteger handOvers = new AtomicInteger();
    private final AtomicReference<@Nullable Locker> lastHolder = new AtomicReference<>();
    private final AtomicInteger names = new AtomicInteger();

    @AutoClose
    private final MongoTestStore place = MongoTestStore.shared();

    @AutoClose
    private final MongoClient client = MongoClients.create(MongoClientSettings.builder()
            .applyConnectionString(new ConnectionString(place.address().replaceFirst("\\?.*", "")))
            .addCommandListener(new Recorder())
            .build());

    @Test
    void aNewNameTakesTwoCommands() {
        try (Locker locker = open()) {
            commands.clear();

            useNewNames(locker);

            assertThat(frequency(commands, "update"))
                    .as("acquires and releases")
                    .isEqualTo(2 * CYCLES);
            assertThat(commands).doesNotContain("findAndModify", "read of the floor");
        }
    }

    @Test
    void sixteenThreadsNeedFewerThanOneCommandForEachCycle() {
        try (Locker locker = open()) {
            Await.until(Await.EVENTUALLY, "the threads share their commands", () -> {
                commands.clear();
                List<CompletableFuture<Void>> threads = IntStream.range(0, THREADS)
                        .mapToObj(i -> CompletableFuture.runAsync(
                                () -> useNewNames(locker), task -> DaemonThreads.start("caller", task)))
                        .toList();
                threads.forEach(CompletableFuture::join);
                return commands.size() < THREADS * CYCLES;
            });
        }
    }

    /** Each release follows the previous holder's claim. The first round may still read the lock. */
    @Test
    void aHandOverAmongFourClientsTakesAtMostThreeRequests() {
        try (Locker first = openWithLateTimers();
                Locker second = openWithLateTimers();
                Locker third = openWithLateTimers();
                Locker fourth = openWithLateTimers()) {
            Queue<Turn> turns = new ArrayDeque<>();
            for (Locker locker : List.of(first, second, third, fourth)) {
                turns.add(Turn.take(locker));
                Await.until(Await.EVENTUALLY, "the client has queued", () -> claims(first) == turns.size());
            }

            Await.until(Await.EVENTUALLY, "at most three requests for each hand-over", () -> {
                requests.set(0);
                for (int i = 0; i < ORDERED_HAND_OVERS; i++) {
                    handOver(turns);
                }
                System.out.println("handOvers=" + ORDERED_HAND_OVERS + " requests=" + requests);
                return requests.get() <= 3 * ORDERED_HAND_OVERS;
            });
        }
    }

    private static int claims(Locker locker) {
        LockInfo lock = locker.lock("turns").inspect();
        return lock.holders().size() + lock.waiters().size();
    }

    /** The feed delivers two events to the next holder: its grant, and then the previous holder's claim. */
    private void handOver(Queue<Turn> turns) {
        int before = deliveredEvents.get();
        Turn ending = turns.remove();
        ending.await().close();
        turns.element().await();
        turns.add(Turn.take(ending.locker()));
        Await.until(Await.EVENTUALLY, "the holder knows of the claim", () -> deliveredEvents.get() >= before + 2);
    }

    private record Turn(Locker locker, CompletableFuture<Hold> hold) {
        static Turn take(Locker locker) {
            return new Turn(locker, locker.lock("turns").acquireAsync(within(Duration.ofMinutes(10))));
        }

        Hold await() {
            return hold.orTimeout(Await.EVENTUALLY.toNanos(), NANOSECONDS).join();
        }
    }

    /**
     * Writes collide until the queue has formed, and after a client has stalled. So one of the periods must pass, and
     * the machine must be quiet.
     */
    @Test
    @Tag("slow")
    @Tag("alone")
    void clientsThatTakeTurnsFreelyNeedNoMoreRequests() {
        AtomicBoolean ended = new AtomicBoolean();
        List<CompletableFuture<Void>> clients = IntStream.range(0, 4)
                .mapToObj(i -> CompletableFuture.runAsync(
                        () -> takeTurnsUntil(ended), task -> DaemonThreads.start("caller", task)))
                .toList();
        try {
            Await.until(Await.EVENTUALLY, "at most three requests for each hand-over", () -> {
                if (handOvers.get() < HAND_OVERS) {
                    return false;
                }
                double each = (double) requests.getAndSet(0) / handOvers.getAndSet(0);
                System.out.printf("requestsForEachHandOver=%.2f%n", each);
                return each <= 3;
            });
        } finally {
            ended.set(true);
            clients.forEach(CompletableFuture::join);
        }
    }

    private void takeTurnsUntil(AtomicBoolean ended) {
        try (Locker locker = open()) {
            while (!ended.get()) {
                Hold hold = locker.lock("turns")
                        .acquireAsync(within(Await.EVENTUALLY))
                        .join();
                handOvers.addAndGet(locker.equals(lastHolder.getAndSet(locker)) ? 0 : 1);
                Await.letPass(Duration.ofMillis(2));
                hold.close();
            }
        }
    }

    private Locker open() {
        MongoOptions options =
                MongoOptions.defaults().withDatabase(MongoTestStore.DATABASE).withCollection(place.name());
        return Locker.using(options.open(client, MongoTestStore.TIMEOUT), MongoTestStore.PATIENT);
    }

    private Locker openWithLateTimers() {
        TimeSource time = new LateTimers();
        OpenRequest request = new OpenRequest(BackendUri.parse(place.address()), MongoTestStore.TIMEOUT, time);
        MongoNamespace namespace = new MongoNamespace(MongoTestStore.DATABASE, place.name());
        MongoStore store = MongoStore.open(new MongoConnection(_ -> client, namespace, request), request, false);
        return Locker.using(VersionedBackend.open(store, request), MongoTestStore.PATIENT.withTime(time));
    }

    /** Postpones polls, sweeps and heartbeats, of which a slow machine would count more. Short timers are punctual. */
    private static final class LateTimers implements TimeSource {
        private static final Duration SHORT = Duration.ofMillis(250);

        @Override
        public long nanos() {
            return TimeSource.system().nanos();
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            long delay = atNanos - nanos() <= SHORT.toNanos() ? 0 : Await.EVENTUALLY.toNanos();
            return TimeSource.system().at(atNanos + delay, task);
        }
    }

    private void useNewNames(Locker locker) {
        for (int i = 0; i < CYCLES; i++) {
            locker.lock("new/" + names.incrementAndGet())
                    .tryAcquire()
                    .orElseThrow()
                    .close();
        }
    }

    /**
     * The key of each lock begins with "ldpin". A read sets the field "read"; those of the first sweep are left out.
     */
    private final class Recorder implements CommandListener {
        /** The events that a feed's thread has received. It has delivered them when it asks for more. */
        private final ThreadLocal<Integer> receivedEvents = ThreadLocal.withInitial(() -> 0);

        @Override
        public void commandSucceeded(CommandSucceededEvent event) {
            if (event.getCommandName().equals("getMore")) {
                receivedEvents.set(event.getResponse()
                        .getDocument("cursor")
                        .getArray("nextBatch")
                        .size());
            }
        }

        @Override
        public void commandStarted(CommandStartedEvent event) {
            deliveredEvents.addAndGet(receivedEvents.get());
            receivedEvents.remove();
            requests.addAndGet(STREAM_COMMANDS.contains(event.getCommandName()) ? 0 : 1);
            String command = event.getCommand().toJson();
            boolean reads = event.getCommandName().equals("find") || command.contains("\"read\"");
            if (reads && command.contains("\"f\"")) {
                commands.add("read of the floor");
            } else if (!reads && command.contains("\"ldpin")) {
                commands.add(event.getCommandName());
            }
        }
    }
}
