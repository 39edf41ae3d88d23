package io.locker.compatibility.data;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.MemoryLog;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.LockRecord;
import io.locker.spi.LogBackend;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * Leaves holders, waiters and a value in a backend, and writes what the release reports about them to
 * {@code locks.txt}. Runs on the classes of a release, so it uses only what every release has.
 */
final class Scenario {

    private final Locker ann;
    private final Locker bob;

    Scenario(Function<LockerOptions, Locker> open) {
        LockerOptions options =
                LockerOptions.defaults().withLease(Duration.ofMinutes(30)).withRequestTimeout(Duration.ofMinutes(1));
        ann = open.apply(options.withHolder("ann (pid 1)"));
        bob = open.apply(options.withHolder("bob, 100% ~ über"));
    }

    /** Takes {@code store}, {@code log} or an address, and the output directory. Exits as a killed process would. */
    public static void main(String[] args) throws Exception {
        Path out = Files.createDirectories(Path.of(args[1]));
        switch (args[0]) {
            case "store" -> writeDocuments(out);
            case "log" -> writeLog(out);
            default -> new Scenario(options -> Locker.open(args[0], options)).run(out);
        }
        Runtime.getRuntime().halt(0);
    }

    private void run(Path out) throws Exception {
        holdLocks();
        queueAndAttach();
        report(out);
    }

    void holdLocks() throws Exception {
        ann.lock("orders/42").acquire(AcquireOptions.defaults().purpose("ship \"größe\"; a=b"));
        if (has("SHARED")) {
            ann.lock("catalogue").shared().acquire();
            bob.lock("catalogue").update().acquire();
            ann.semaphore("pool", 3).acquire(2);
        }
        ann.all("from", "to").acquire();
    }

    void queueAndAttach() throws Exception {
        if (has("FIFO")) {
            bob.lock("orders/42").takeTicket(AcquireOptions.defaults().purpose("cancel"));
            bob.lock("orders/42").shared().takeTicket();
        }
        boolean keepsTime = has("STORE_TIME");
        Hold hold = bob.lock("value").acquire();
        hold.attach("line 1\nline 2\t% ; ✓", keepsTime ? Duration.ofDays(3_000) : Duration.ZERO);
        if (keepsTime) {
            hold.close();
            bob.lock("job")
                    .acquire(AcquireOptions.defaults().holdAtLeast(Duration.ofMinutes(20)))
                    .close();
        }
    }

    private boolean has(String capability) {
        return ann.capabilities().toString().contains(capability);
    }

    /** Writes the lines that {@code ReleasedData.describe} must reproduce. */
    void report(Path out) throws IOException {
        List<String> lines = new ArrayList<>();
        for (LockName name : ann.names("", "", 100)) {
            LockInfo lock = ann.lock(name.value()).inspect();
            String head = name.value() + " limit=" + lock.limit();
            lock.holders()
                    .forEach(holder -> lines.add(head + (holder.grant().released() ? " lingers " : " held ")
                            + claim(holder.holder(), holder.session(), holder.purpose(), holder.share())
                            + " token=" + holder.token().value()));
            lock.waiters()
                    .forEach(waiter -> lines.add(head + " waits "
                            + claim(waiter.holder(), waiter.session(), waiter.purpose(), waiter.share())));
            lock.value()
                    .ifPresent(
                            value -> lines.add(head + " value=" + value.text().replace("\n", "\\n")));
        }
        Files.write(out.resolve("locks.txt"), lines);
    }

    private static String claim(String holder, String session, String purpose, LockInfo.Share share) {
        return "holder=" + holder + " session=" + session + " purpose=" + purpose + " mode="
                + share.mode().name() + " permits=" + share.permits();
    }

    /** Acquires and releases a lock, so that a log grows. */
    void cycle() throws Exception {
        ann.lock("busy").acquire().close();
    }

    private static void writeDocuments(Path out) throws Exception {
        String address = "memory:released";
        new Scenario(options -> Locker.open(address, options)).run(out);
        StoreBackend reader = (StoreBackend) new MemoryBackendProvider()
                .open(new OpenRequest(BackendUri.parse(address), Duration.ofMinutes(1), TimeSource.system()));
        List<String> records = new ArrayList<>();
        for (LockName name : reader.names("", "", 100)) {
            LockRecord record = reader.read(name);
            records.add(name.value() + " " + record.revision() + " " + record.writtenAt() + "\n" + record.document());
            record.inbox().forEach(entry -> records.add("inbox " + entry.id() + "\n" + entry.request()));
        }
        writeRecords(out.resolve("documents.txt"), records);
    }

    private static void writeLog(Path out) throws Exception {
        MemoryLog log = new MemoryLog(TimeSource.system());
        LogBackend reader = log.open();
        List<LogBackend.Entry> entries = new CopyOnWriteArrayList<>();
        reader.follow(1, new LogBackend.Follower() {
            @Override
            public void entry(LogBackend.Entry entry) {
                entries.add(entry);
            }

            @Override
            public void ended(BackendUnavailableException why) {
                throw why;
            }
        });
        Scenario scenario = new Scenario(options -> Locker.using(log.open(), options));
        scenario.holdLocks();
        while (reader.newest().isEmpty()) {
            scenario.cycle();
        }
        scenario.queueAndAttach();
        scenario.report(out);
        LogBackend.Snapshot snapshot = reader.newest().orElseThrow();
        // The follower has its own thread. Once it has read this empty entry, it has read all earlier entries.
        long end = reader.append("locker-log 1 end 1");
        Await.until("the follower catches up", () -> entries.stream().anyMatch(entry -> entry.index() == end));
        List<String> records = new ArrayList<>(List.of(snapshot.index() + "\n" + snapshot.text()));
        entries.stream()
                .filter(entry -> entry.index() > snapshot.index() && entry.index() < end)
                .forEach(e -> records.add(e.index() + " " + e.time() + " " + e.epoch() + "\n" + e.text()));
        writeRecords(out.resolve("log.txt"), records);
    }

    private static void writeRecords(Path file, List<String> records) throws IOException {
        Files.writeString(file, String.join("\n----\n", records) + "\n----\n");
    }
}
