package io.locker.cli.faults;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs commands one after another in the same JVM, because a start costs more than most commands. For one thread. */
final class Commands implements AutoCloseable {
    private static final Pattern END = Pattern.compile(CommandLoop.EXIT + "([0-9]+)\n");

    /** A busy server can take longer than the default timeout, and no test of these commands is about time. */
    private final TestProcess loop = TestProcess.java(List.of(), CommandLoop.class)
            .environment(CloudIsolation::apply)
            .environment("LOCKER_REQUEST_TIMEOUT", "30s")
            .start();

    private int consumed;

    /** The exit code of a command, and what it printed to both streams. */
    record Result(int exitCode, String output) {}

    /** Runs a command, such as {@code run a -- true}, with the option {@code --at}. Spaces separate the words. */
    Result run(String address, String command) {
        start(address, command);
        return awaitEnd();
    }

    /** Runs a command that takes no address. */
    Result run(String command) {
        loop.type(command.replace(' ', '\t') + "\n");
        return awaitEnd();
    }

    /** Runs a command that does not end by itself, and interrupts it when it has printed a text. */
    Result runUntil(String address, String command, String text) {
        start(address, command);
        Await.until(TestProcess.DEADLINE, command + " prints " + text, () -> output().contains(text) || hasEnded());
        loop.type("\n");
        return awaitEnd();
    }

    private void start(String address, String command) {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.addAll(1, List.of("--at", address));
        loop.type(String.join("\t", words) + "\n");
    }

    private Result awaitEnd() {
        Await.until(TestProcess.DEADLINE, "the command ends", this::hasEnded);
        String output = output();
        Matcher end = END.matcher(output);
        if (!end.find()) {
            throw new IllegalStateException("The process of the commands has ended. output=" + output);
        }
        consumed += end.end();
        return new Result(Integer.parseInt(end.group(1)), output.substring(0, end.start()));
    }

    private boolean hasEnded() {
        return END.matcher(output()).find() || !loop.isAlive();
    }

    private String output() {
        return loop.out().substring(consumed);
    }

    @Override
    public void close() {
        loop.close();
    }
}
