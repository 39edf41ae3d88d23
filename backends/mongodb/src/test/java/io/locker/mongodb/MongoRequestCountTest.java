package io.locker.mongodb;

import static java.util.Collections.frequency;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandStartedEvent;
import io.locker.Locker;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.testkit.Await;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the writes of locks and the reads of the floor, as the driver sends them. */
@Tag("ci")
final class MongoRequestCountTest {
    private static final int CYCLES = 5;
    private static final int THREADS = 16;

    private final Queue<String> commands = new ConcurrentLinkedQueue<>();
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

            assertThat(frequency(commands, "update")).as("acquires").isEqualTo(CYCLES);
            assertThat(frequency(commands, "findAndModify")).as("releases").isEqualTo(CYCLES);
            assertThat(commands).doesNotContain("read of the floor");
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

    private Locker open() {
        MongoOptions options =
                MongoOptions.defaults().withDatabase(MongoTestStore.DATABASE).withCollection(place.name());
        return Locker.using(options.open(client, MongoTestStore.TIMEOUT), MongoTestStore.PATIENT);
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
        @Override
        public void commandStarted(CommandStartedEvent event) {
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
