package io.locker.benchmarks.forgetting;

import io.locker.Locker;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Two loops of {@code locker run} on one lock, so that one job runs while the other waits. */
final class CompetingJobs implements AutoCloseable {
    /**
     * Works until its round is over, and needs up to two seconds to stop after TERM. A lock on a local file shows a
     * second job. The sleeps ignore TERM, as a step does that must not be interrupted.
     */
    private static final String JOB = """
            exec 9>>"$0/working"
            flock -n 9 || { echo overlap >>"$0/events"; exit; }
            read -r own <"$0/round"
            echo run >>"$0/events"
            trap 'stopped=yes' TERM
            while read -r round <"$0/round"; [ "${round:-$own}" = "$own" ]; do
                last=$stopped
                (trap '' TERM; sleep 1)
                [ -z "$last" ] || { echo stopped >>"$0/events"; exit; }
            done
            """;

    private static final String LOCK = "job";

    private final String address;
    private final Path directory;
    private final TestProcess.Builder command;
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final List<Thread> loops = new ArrayList<>();

    CompetingJobs(String launcher, String address, Duration lease, Path directory) throws IOException {
        this.address = address;
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        Files.writeString(directory.resolve("events"), "");
        beginRound(0);
        List<String> words =
                new ArrayList<>(List.of(launcher, "run", "--at", address, "--ttl", lease.toSeconds() + "s"));
        words.addAll(List.of("--wait", "10m", LOCK, "--", "sh", "-c", JOB, this.directory.toString()));
        command = TestProcess.command(words).appendOutputTo(directory.resolve("jobs.log"));
        for (int i = 0; i < 2; i++) {
            loops.add(new Thread(this::loop, "jobs-" + i));
        }
        loops.forEach(Thread::start);
    }

    private void loop() {
        while (!closed.isDone()) {
            try (TestProcess run = command.start()) {
                ProcessHandle.of(run.pid()).ifPresent(this::awaitOrStop);
                run.awaitEnd();
            }
        }
    }

    private void awaitOrStop(ProcessHandle run) {
        CompletableFuture.anyOf(run.onExit(), closed).join();
        run.destroy();
    }

    /** Lets the job of an earlier round finish. */
    void beginRound(int round) {
        try {
            Files.writeString(directory.resolve("round"), round + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether one command holds the lock, and the other one waits for it. */
    boolean areBothConnected() {
        try (Locker locker = Locker.open(address)) {
            LockInfo lock = locker.lock(LOCK).inspect();
            return !lock.holders().isEmpty() && !lock.waiters().isEmpty();
        } catch (LockException outage) {
            return false;
        }
    }

    /** Counts the jobs that have begun ({@code run}), have met another ({@code overlap}) or were {@code stopped}. */
    long count(String event) {
        try (Stream<String> events = Files.lines(directory.resolve("events"))) {
            return events.filter(event::equals).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        closed.complete(true);
        try {
            for (Thread loop : loops) {
                loop.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
