package io.locker.cli.demo;

import io.locker.cli.demo.DemoEvent.Facts;
import io.locker.cli.demo.DemoEvent.Kind;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.internal.concurrent.DaemonThreads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * The process of a person, seen from outside: what it says becomes events, what it asks is answered by the locker, and
 * it can be frozen while the locker stands open.
 */
final class PersonProcessHandle implements AutoCloseable {
    private static final Duration LEASE = Duration.ofSeconds(10);
    /** The lease of a person who is frozen as soon as he has the lock. The others wait for it to end. */
    private static final Duration OF_SLEEPER = Duration.ofSeconds(1);
    /** The lease of a person who is killed. Unless the backend notices that, the others wait for it to end. */
    private static final Duration OF_VICTIM = Duration.ofSeconds(5);

    private static final int INTERRUPTED = ExitCode.ofSignal(2);

    private final String name;
    private final Station station;
    private final Process process;
    private final BlockingQueue<Task> tasks = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> ready;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile @Nullable Nap nap;
    private volatile boolean closed;
    private Task current = new Task("", new CompletableFuture<>());

    /** Something to do, and its end. */
    private record Task(String words, CompletableFuture<Void> done) {}

    /** A time in which a process does nothing while it has the locker open, perhaps because it is frozen. */
    private record Nap(boolean frozen, CompletableFuture<Void> begun, CompletableFuture<Void> over) {}

    /** What all share. */
    record Station(EventLog log, LuggageBox locker, Pace pace, Probe probe) {}

    /** Finds out whether the backend can be used. */
    interface Probe {
        boolean succeeds() throws InterruptedException;
    }

    private PersonProcessHandle(String name, Station station, Process process) {
        this.name = name;
        this.station = station;
        this.process = process;
        ready = current.done;
    }

    static PersonProcessHandle start(String name, Station station, String at) throws IOException {
        PersonProcessHandle person =
                new PersonProcessHandle(name, station, PersonProcessLauncher.start(at, List.of("demo-person", name)));
        DaemonThreads.start("demo-" + name, person::listen);
        return person;
    }

    /** Completes when the process has reached the locks and asks for something to do. */
    CompletableFuture<Void> ready() {
        return either(ready);
    }

    /** Gives it something to do. The future completes when that is done, or fails when the process ends early. */
    CompletableFuture<Void> perform(Act act, String lock, int bags) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Nap planned = nap;
        Duration lease = planned == null ? LEASE : planned.frozen ? OF_SLEEPER : OF_VICTIM;
        tasks.add(new Task(act + " " + lock + " " + bags + " " + lease, done));
        return either(done);
    }

    /** Freezes the process when it has opened the locker next. The future completes when it is frozen. */
    CompletableFuture<Void> fallAsleep() {
        return rest(true);
    }

    /** Keeps the process busy when it has opened the locker next. The future completes when it has. */
    CompletableFuture<Void> stay() {
        return rest(false);
    }

    private CompletableFuture<Void> rest(boolean frozen) {
        Nap next = new Nap(frozen, new CompletableFuture<>(), new CompletableFuture<>());
        nap = next;
        return either(next.begun);
    }

    /** Lets a frozen process go on where it was. */
    void wakeUp() throws InterruptedException {
        station.log.add(name, Kind.AWAKE, Facts.NONE);
        PersonProcessLauncher.signal(process, "CONT");
        Nap now = nap;
        nap = null;
        if (now != null) {
            now.over.complete(null);
        }
    }

    private CompletableFuture<Void> either(CompletableFuture<Void> wanted) {
        return CompletableFuture.anyOf(wanted, ended).thenApply(any -> null);
    }

    private void listen() {
        try (BufferedReader questions = process.inputReader(StandardCharsets.UTF_8);
                PrintStream answers = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8)) {
            for (String line = questions.readLine(); line != null; line = questions.readLine()) {
                answers.println(answer(line.split(" ", 3)));
            }
            int code = process.waitFor();
            if (code == INTERRUPTED) {
                return; // by the keyboard, as this process is at the same moment
            }
            fail(new CommandException(
                    code == ExitCode.OK ? ExitCode.INTERNAL : code, "A demo process exited unexpectedly. who=" + name));
        } catch (IOException | InterruptedException | RuntimeException e) {
            fail(e);
        }
    }

    /** Reports a failure, unless the process was ended on purpose. */
    private void fail(Exception why) {
        if (!closed) {
            ended.completeExceptionally(why);
        }
    }

    private String answer(String... words) throws InterruptedException {
        return switch (words[0]) {
            case PersonProgram.NEXT -> {
                current.done.complete(null);
                current = tasks.take();
                yield current.words;
            }
            case PersonProgram.OPEN -> open();
            case PersonProgram.WRITE -> {
                String answer = station.locker.write(name, words[1], words[2]);
                station.pace.afterWriting();
                yield answer;
            }
            default -> {
                Kind kind = Kind.of(words[0]);
                boolean counts = kind == Kind.WAITS && !words[1].isEmpty();
                station.log.add(
                        name, kind, counts ? Facts.ofBags(Integer.parseInt(words[1])) : Facts.ofToken(words[1]));
                yield "";
            }
        };
    }

    private String open() throws InterruptedException {
        String there = station.locker.open(name);
        station.pace.whileOpen();
        Nap now = nap;
        if (now != null) {
            if (now.frozen) {
                freeze();
                station.log.add(name, Kind.ASLEEP, Facts.NONE);
            }
            now.begun.complete(null);
            now.over.join();
            station.pace.whileOpen();
        }
        return there;
    }

    /** A process that is frozen during a write to the backend would block all others, so it may finish that write. */
    private void freeze() throws InterruptedException {
        PersonProcessLauncher.signal(process, "STOP");
        while (!station.probe.succeeds()) {
            PersonProcessLauncher.signal(process, "CONT");
            station.pace.afterWriting();
            PersonProcessLauncher.signal(process, "STOP");
        }
    }

    /** Kills the process in the middle of what it does. */
    void kill() {
        station.log.add(name, Kind.KILLED, Facts.NONE);
        close();
    }

    /** Kills the process, which may be frozen, and waits for its end. What it was told to do is never done. */
    @Override
    public void close() {
        closed = true;
        process.destroyForcibly().onExit().join();
    }
}
