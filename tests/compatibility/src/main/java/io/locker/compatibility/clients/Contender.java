package io.locker.compatibility.clients;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.MultiHold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** Takes turns with other processes, and checks each turn against files. */
public final class Contender {
    private static final int THREADS = 4;
    private static final int NAMES = 12;
    private static final int TURNS_PER_THREAD = 100;
    private static final AcquireOptions PATIENTLY = AcquireOptions.within(Duration.ofMinutes(1));

    private final Locker locker;
    private final Path folder;
    private final String version;
    private final AtomicInteger afterOthers = new AtomicInteger();

    private Contender(Locker locker, Path folder, String version) {
        this.locker = locker;
        this.folder = folder;
        this.version = version;
    }

    /** Takes the address, the folder that all contenders share, and the name of this version. */
    public static void main(String[] args) throws Exception {
        try (Locker locker = Locker.open(args[0])) {
            new Contender(locker, Path.of(args[1]), args[2]).run();
        }
    }

    private void run() throws Exception {
        takeOne("first");
        Files.createFile(folder.resolve("ready-" + version));
        while (!Files.exists(folder.resolve("start"))) {
            Thread.sleep(20);
        }
        List<Callable<Boolean>> callers = new ArrayList<>();
        for (int thread = 0; thread < THREADS; thread++) {
            Random random = new Random(version.hashCode() + thread);
            callers.add(() -> takeTurns(random));
        }
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            for (Future<Boolean> caller : threads.invokeAll(callers)) {
                caller.get();
            }
        } finally {
            threads.shutdown();
        }
        System.out.println(
                "version=" + version + " turns=" + THREADS * TURNS_PER_THREAD + " afterAnotherVersion=" + afterOthers);
    }

    private boolean takeTurns(Random random) throws IOException, InterruptedException {
        for (int turn = 0; turn < TURNS_PER_THREAD; turn++) {
            int name = random.nextInt(NAMES);
            if (turn % 4 == 0) {
                takeBoth("name-" + name, "name-" + (name + 1 + random.nextInt(NAMES - 1)) % NAMES);
            } else {
                takeOne("name-" + name);
            }
        }
        return true;
    }

    private void takeOne(String name) throws IOException, InterruptedException {
        try (Hold hold = locker.lock(lockName(name)).acquire(PATIENTLY)) {
            work(Map.of(name, hold.token()));
        }
    }

    private void takeBoth(String first, String second) throws IOException, InterruptedException {
        try (MultiHold hold = locker.all(lockName(first), lockName(second)).acquire(PATIENTLY)) {
            work(Map.of(first, hold.token(lockName(first)), second, hold.token(lockName(second))));
        }
    }

    private String lockName(String name) {
        return folder.getFileName() + "/" + name;
    }

    private void work(Map<String, FencingToken> tokens) throws IOException, InterruptedException {
        for (Map.Entry<String, FencingToken> held : tokens.entrySet()) {
            Files.createFile(folder.resolve(held.getKey() + ".held")); // fails on an overlap
            checkRise(held.getKey(), held.getValue().value());
        }
        Thread.sleep(1); // gives an overlap time to show
        for (String name : tokens.keySet()) {
            Files.delete(folder.resolve(name + ".held"));
        }
    }

    private void checkRise(String name, long token) throws IOException {
        Path last = folder.resolve(name + ".last");
        if (Files.exists(last)) {
            String[] before = Files.readString(last).split(" ", 2);
            if (token <= Long.parseLong(before[0])) {
                throw new IllegalStateException("The token did not rise. token=" + token + " last=" + before[0]);
            }
            afterOthers.addAndGet(before[1].equals(version) ? 0 : 1);
        }
        Files.writeString(last, token + " " + version);
    }
}
