package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.util.ArrayList;
import java.util.List;

/** A program that uses an installed client package. It answers each command with one line, alike in each language. */
final class ClientProgram implements AutoCloseable {
    enum Language {
        PYTHON,
        NODE
    }

    /** The wait of a request that sets no limit. */
    static final int UNLIMITED = -1;

    private final TestProcess process;
    private int linesRead;

    /** Starts a program. Settings have the form key=value: the files ca, cert, key and bearer, or failover seconds. */
    ClientProgram(ClientInstallation installation, Language language, String urls, String... settings) {
        List<String> arguments = new ArrayList<>(List.of(language == Language.PYTHON ? "scenario.py" : "scenario.mjs"));
        arguments.add(urls);
        arguments.addAll(List.of(settings));
        process = installation.command(language, arguments).separateErrors().start();
    }

    /** Asks for a lock. The kind is "exclusive", "shared", or "permits" for two of five permits. */
    void request(String name, String kind, int waitSeconds, int leaseSeconds) {
        process.type(waitSeconds + " " + leaseSeconds + " " + kind + " " + name + "\n");
    }

    /** Tries for a lock, and returns "held" with the token, or the error's type, code and message. */
    String tryLock(String name, String kind) {
        request(name, kind, 0, 120);
        return answer();
    }

    String tryLock(String name) {
        return tryLock(name, "exclusive");
    }

    /** Waits for the grant, and returns its token. */
    long token() {
        String answer = answer();
        assertThat(answer).startsWith("held ");
        return Long.parseLong(answer.substring("held ".length()));
    }

    /** Tells the body to "return", "throw", "await-loss", or "record" its turn in the file "turns". */
    void act(String action) {
        process.type(action + "\n");
    }

    /** Ends the body with an action, and returns "released" or the error. */
    String finish(String action) {
        act(action);
        return answer();
    }

    String answer() {
        Await.until(Await.EVENTUALLY, "the program answers", () -> hasAnswered() || !process.isAlive());
        assertThat(hasAnswered()).as(this::log).isTrue();
        return lines()[linesRead++];
    }

    boolean hasAnswered() {
        return lines().length > linesRead + 1;
    }

    private String[] lines() {
        return process.out().split("\n", -1);
    }

    /** Returns what the client has logged, in a program that configures no logging. */
    String log() {
        return process.err();
    }

    void signal(String name) {
        process.signal(name);
    }

    /** Ends the input, and checks that no thread, timer or connection keeps the program running. */
    void awaitExit() {
        process.closeInput();
        assertThat(process.exitCode()).as(process::err).isZero();
    }

    @Override
    public void close() {
        process.close();
    }
}
