package io.locker.cli.demo;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.cli.demo.DemoEvent.Kind;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The program that plays one person of the demo, in a separate process. It writes a line to its output for each action
 * or request, and continues when it receives a line in response. It never checks whether it still holds the lock, which
 * is the point of the demo.
 */
public final class PersonProgram {
    /** Asks for something to do. */
    static final String NEXT = "next";
    /** Asks what is in the locker. */
    static final String OPEN = "open";
    /** Writes what is in the locker from now on, with a token before it. */
    static final String WRITE = "write";

    private static final Duration LEASE = Duration.ofSeconds(10);

    /** With a time to wait, an acquire tries again when a busy machine lets its short lease end. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    private final PrintStream out;
    private final String name;
    private int bags;

    private PersonProgram(String name, PrintStream out) {
        this.name = name;
        this.out = out;
    }

    /**
     * Runs the commands from standard input until the input ends.
     *
     * @param out the stream to which the program writes its actions and requests
     * @throws CommandException if standard input has ended
     */
    public static void run(String name, PrintStream out) throws InterruptedException {
        PersonProgram person = new PersonProgram(name, out);
        try (Locker locker = CliLockerFactory.open(null, LEASE)) {
            while (true) {
                String[] words = person.ask(NEXT).split(" ", -1);
                person.perform(
                        locker, new Task(words[1], Integer.parseInt(words[2]), Duration.parse(words[3])), words[0]);
            }
        }
    }

    /** Some bags that are to go into the locker; the lease is for the first hold. */
    private record Task(String lock, int bags, Duration lease) {}

    private void perform(Locker locker, Task task, String act) throws InterruptedException {
        switch (Act.valueOf(act)) {
            case NO_LOCK -> {
                for (int i = 0; i < task.bags; i++) {
                    bring(LuggageBox.NO_TOKEN, newBags(1));
                }
            }
            case LEASE, TOKEN -> bringUnderLock(locker, task);
            case MERGING -> merge(locker, task);
        }
    }

    private void bringUnderLock(Locker locker, Task task) throws InterruptedException {
        int left = task.bags;
        Duration lease = task.lease;
        while (left > 0) {
            tell(Kind.WAITS, "");
            Hold hold = locker.lock(task.lock)
                    .acquire(AcquireOptions.within(PATIENCE).lease(lease).purpose(name));
            lease = LEASE;
            String token = hold.token().toString();
            tell(Kind.GRANTED, token);
            boolean taken = true;
            while (left > 0 && taken) {
                taken = bring(token, newBags(1));
                left -= taken ? 1 : 0;
            }
            tell(hold.isValid() ? Kind.RELEASED : Kind.LOST, token);
            hold.close();
        }
    }

    private void merge(Locker locker, Task task) throws InterruptedException {
        MergePoint<String, String> point = locker.mergePoint(task.lock, MergeOptions.text(), batch -> {
            String token = batch.hold().token().toString();
            tell(Kind.GRANTED, token);
            bring(token, batch.values());
            batch.settleAll(LuggageBox.TAKEN);
        });
        tell(Kind.WAITS, Integer.toString(task.bags));
        point.submit(String.join(",", newBags(task.bags)));
        tell(Kind.SETTLED, "");
    }

    /** Opens the locker, and writes what was there and the new bags. */
    private boolean bring(String token, List<String> more) {
        String there = ask(OPEN);
        String all = (there.isEmpty() ? "" : there + ",") + String.join(",", more);
        return ask(WRITE + " " + token + " " + all).equals(LuggageBox.TAKEN);
    }

    private List<String> newBags(int count) {
        List<String> made = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            bags++;
            made.add(name + "-" + bags);
        }
        return made;
    }

    private void tell(Kind kind, String fact) {
        ask(kind.word() + " " + fact);
    }

    /**
     * Both directions are one conversation, also if a thread of the client does the talking. When nobody answers, the
     * demo is over, and so is this process.
     */
    private synchronized String ask(String line) {
        out.println(line);
        try {
            String answer = in.readLine();
            if (answer == null) {
                throw new CommandException(ExitCode.UNAVAILABLE, "");
            }
            return answer;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
