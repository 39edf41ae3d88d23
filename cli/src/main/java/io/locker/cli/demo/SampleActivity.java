package io.locker.cli.demo;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.OwnedShard;
import io.locker.api.ShardListener;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The clients of an imaginary shop, for {@code locker ui --demo}. They take real locks in a temporary directory, until
 * the process ends.
 */
public final class SampleActivity {
    private static final List<String> WEB = List.of("web-1:2041", "web-2:811", "web-3:1730");
    private static final List<String> BILLING = List.of("billing-1:4127", "billing-2:3980", "audit-1:655");
    private static final List<String> WORKERS = List.of("worker-1:902", "worker-2:1288");
    private static final String BATCH = "batch-1:7301";
    private static final Duration CRASH_INTERVAL = Duration.ofSeconds(20);

    private final Path directory;
    private final String address;
    private final Map<String, Locker> clients = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final CrashingClient crashes;

    private SampleActivity(Path directory) {
        this.directory = directory;
        address = "file:" + directory;
        crashes = new CrashingClient(directory);
    }

    /**
     * Starts the activity, and returns the address of its locks. A shutdown hook ends it and removes its directory.
     *
     * @throws InterruptedException if interrupted while the clients take their first locks
     */
    public static String start() throws InterruptedException {
        SampleActivity activity;
        try {
            activity = new SampleActivity(Files.createTempDirectory("locker-demo-"));
        } catch (IOException e) {
            throw new CommandException(ExitCode.IO_ERROR, "Cannot create the demo's temporary directory. why=" + e);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(activity::stop));
        activity.deadlock();
        activity.share();
        activity.takeTurns();
        activity.electAndShard();
        SampleJobs.record(activity.client(BATCH));
        activity.repeat(activity::crash);
        return activity.address;
    }

    private Locker client(String name) {
        return clients.computeIfAbsent(
                name, holder -> Locker.open(address, LockerOptions.defaults().withHolder(holder)));
    }

    private static AcquireOptions purpose(String purpose) {
        return AcquireOptions.defaults().purpose(purpose);
    }

    /** Each of three clients holds one lock and wants the next. When a viewer breaks one lock, all of them finish. */
    private void deadlock() throws InterruptedException {
        List<String> names = List.of("accounts/1042", "accounts/2210", "ledger/eur");
        List<String> purposes = List.of("transfer 88213", "transfer 88214", "reconcile");
        Hold[] first = new Hold[names.size()];
        for (int i = 0; i < first.length; i++) {
            first[i] = client(BILLING.get(i)).lock(names.get(i)).acquire(purpose(purposes.get(i)));
        }
        for (int i = 0; i < first.length; i++) {
            Hold held = first[i];
            var _ = client(BILLING.get(i))
                    .lock(names.get((i + 1) % first.length))
                    .acquireAsync(purpose(purposes.get(i)))
                    .thenCompose(second -> CompletableFuture.allOf(second.releaseAsync(), held.releaseAsync()));
        }
    }

    /** Readers keep a writer waiting, and two clients share a semaphore. */
    private void share() throws InterruptedException {
        for (String name : WEB) {
            client(name).lock("catalog").shared().acquire(purpose("browse"));
        }
        var _ = client(BATCH).lock("catalog").acquireAsync(purpose("reindex"));
        for (String name : WORKERS) {
            client(name).semaphore("exports", 4).acquire(1, purpose("CSV export"));
        }
    }

    private void takeTurns() {
        for (String name : WEB) {
            DistributedLock stock = client(name).lock("stock/sku-4711");
            repeat(() -> {
                Hold hold = stock.acquire(purpose("checkout"));
                pause(Duration.ofSeconds(4));
                hold.release();
                pause(Duration.ofSeconds(1));
            });
        }
    }

    private void electAndShard() {
        for (String name : WORKERS) {
            String member = name.substring(0, name.indexOf(':'));
            client(name).election("scheduler").join(member, leadership -> {
                leadership.publish("http://" + member + ":8080");
                leadership.awaitEnd();
            });
            client(name).shards("tenants", 6).join(member, new ShardListener() {
                @Override
                public void gained(OwnedShard shard) {}

                @Override
                public void lost(OwnedShard shard) {}
            });
        }
    }

    /** Live clients sweep dead holders away, so the lock gets a new one from time to time. */
    private void crash() throws InterruptedException {
        if (client(BATCH).names(CrashingClient.LOCK, "", 1).isEmpty()) {
            crashes.run();
        }
        pause(CRASH_INTERVAL);
    }

    private interface Step {
        void run() throws InterruptedException;
    }

    private void repeat(Step step) {
        DaemonThreads.start("locker-sample", () -> {
            try {
                while (!stopped.isDone()) {
                    step.run();
                }
            } catch (InterruptedException | LockException | IllegalStateException e) {
                if (!stopped.isDone()) {
                    Terminal.say("A sample client has stopped. why=" + e);
                }
            }
        });
    }

    private void pause(Duration time) {
        TimeSource clock = TimeSource.system();
        clock.await(clock.nanos() + time.toNanos(), stopped);
    }

    private void stop() {
        stopped.complete(null);
        crashes.stop();
        clients.values().forEach(Locker::close);
        Demo.remove(directory);
    }
}
