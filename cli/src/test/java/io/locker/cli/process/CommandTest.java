package io.locker.cli.process;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.cli.faults.CloudIsolation;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.File;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What tests of the command share: a place for locks of their own, and an end for every process they start. */
abstract class CommandTest {
    /** How long a start may take that fills the cache of the launcher. */
    static final Duration FILLS_CACHE = Duration.ofMinutes(2);

    /**
     * A lease whose end a test waits for. It outlasts a pause of three seconds just before a heartbeat. So does a
     * command under it, if {@code --kill-after} is short: the command is ended that much earlier.
     */
    private static final String SHORT_TTL = "6s";

    static final Map<String, String> WITHOUT_CACHE = Map.of("XDG_CACHE_HOME", "/dev/null/cache");

    @TempDir
    Path directory;

    private final List<TestProcess> started = new ArrayList<>();

    @AfterEach
    void stopWhatWasStarted() {
        started.forEach(TestProcess::close);
    }

    /** The address of the locks of this test. */
    String at() {
        return "file:" + directory.resolve("locks");
    }

    /** Starts {@code locker} with these words. */
    TestProcess locker(String... words) {
        List<String> command = new ArrayList<>(Installation.shared().command());
        command.addAll(List.of(words));
        return start(command, Map.of(), Redirect.from(new File("/dev/null")));
    }

    /** Starts {@code locker run} with these words. */
    TestProcess run(String... words) {
        List<String> all = new ArrayList<>(List.of("run"));
        all.addAll(List.of(words));
        return locker(all.toArray(String[]::new));
    }

    /** Starts {@code locker run} with {@link #SHORT_TTL} and these words. */
    TestProcess runWithShortLease(String... words) {
        List<String> all = new ArrayList<>(List.of("--ttl", SHORT_TTL, "--kill-after", "100ms"));
        all.addAll(List.of(words));
        return run(all.toArray(String[]::new));
    }

    /** Stops a command outside of any write to the database, in which it would hold up the others. */
    void freeze(TestProcess command) {
        try (BlockedDatabase database = new BlockedDatabase(file("locks"))) {
            database.block();
            command.signal("STOP");
        }
    }

    /** Starts a command under a lock that does not end by itself, and waits until it runs. */
    TestProcess hold(String name) {
        return run(name, "--", "sh", "-c", "echo held; exec sleep 300").awaitOut("held");
    }

    /**
     * Starts a process.
     *
     * @param command its words
     * @param environment what its environment has besides; an empty value takes a variable away
     * @param in its input
     */
    TestProcess start(List<String> command, Map<String, String> environment, Redirect in) {
        TestProcess running = TestProcess.command(command)
                .directory(directory)
                .input(in)
                .appendOutputTo(file("out" + started.size()))
                .appendErrorsTo(file("err" + started.size()))
                .environment(variables -> variables.keySet().removeIf(name -> name.startsWith("LOCKER_")))
                .environment("LOCKER_SLOW_START_LIMIT", "0")
                .environment(CloudIsolation::apply)
                .environment("LOCKER_AT", at())
                .environment("XDG_CACHE_HOME", Installation.shared().cache().toString())
                .environment(variables -> environment.forEach(
                        (name, value) -> variables.compute(name, (key, old) -> value.isEmpty() ? null : value)))
                .start();
        started.add(running);
        return running;
    }

    /** Waits until a command has its place in the queue of a lock. The line that says so comes before. */
    TestProcess awaitInQueue(String name, TestProcess waiting) {
        try (Locker observer = Locker.open(at(), LockerOptions.defaults().withRequestTimeout(Await.SOON))) {
            Await.until(
                    "a place in the queue",
                    () -> observer.lock(name).inspect().waiters().stream()
                            .anyMatch(waiter -> waiter.holder().endsWith(":" + waiting.pid())));
        }
        return waiting;
    }

    /** Waits for the idle {@code cat} beside the command. Before it runs, a signal to all reaches the command twice. */
    static TestProcess awaitWitness(TestProcess run) {
        Await.until(
                "the witness",
                () -> run.descendants().stream()
                        .anyMatch(one -> one.info().command().orElse("").endsWith("/cat")));
        return run;
    }

    /** Returns the words that run a shell command on a terminal, or skips the test if that is not possible. */
    static List<String> withTerminal(String command) {
        Assumptions.assumeTrue(OS.LINUX.isCurrentOs(), "The test needs the program script from util-linux.");
        return List.of(Programs.need("script", "script").toString(), "-qec", command, "/dev/null");
    }

    /** A file of this test. */
    Path file(String name) {
        return directory.resolve(name);
    }
}
