package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A program that uses an installed client package. It answers each command with one line, alike in each language. */
final class ClientProgram implements AutoCloseable {
    enum Language {
        PYTHON,
        NODE
    }

    private static final Path PACKAGES = Path.of("..", "clients").toAbsolutePath();

    private final TestProcess process;
    private int linesRead;

    /** Starts a program. Settings have the form key=value: the files ca, cert, key and bearer, or failover seconds. */
    ClientProgram(Path directory, Language language, String urls, String... settings) {
        List<String> command = new ArrayList<>(
                language == Language.PYTHON
                        ? List.of(python(), "-u", "-Xutf8", "scenario.py", urls)
                        : List.of(ScriptProcess.node(), "scenario.mjs", urls));
        command.addAll(List.of(settings));
        process = TestProcess.command(command).directory(directory).start();
    }

    private static String python() {
        return Programs.need("python", "python3").toString();
    }

    /** Installs both packages and the programs into a directory, without a registry. */
    static void install(Path directory) throws IOException {
        Files.writeString(directory.resolve("package.json"), "{}");
        String pip = Programs.need("pip", "pip3").toString();
        String npm = Programs.need("npm", "npm").toString();
        for (List<String> command : List.of(
                List.of(pip, "install", "--no-index", "--target", ".", PACKAGES + "/python"),
                List.of(npm, "install", "--offline", "--no-audit", "--install-links", PACKAGES + "/node"))) {
            TestProcess.command(command).directory(directory).run().requireSuccess();
        }
        for (String script : List.of("scenario.py", "scenario.mjs")) {
            try (InputStream in = Objects.requireNonNull(ClientProgram.class.getResourceAsStream(script))) {
                Files.copy(in, directory.resolve(script));
            }
        }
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
        Await.until(Await.EVENTUALLY, "the program answers", () -> lines().length > linesRead + 1);
        return lines()[linesRead++];
    }

    private String[] lines() {
        return process.out().split("\n", -1);
    }

    void signal(String name) {
        process.signal(name);
    }

    /** Ends the input, and checks that no thread, timer or connection keeps the program running. */
    void awaitExit() {
        process.closeInput();
        assertThat(process.exitCode()).as(process::out).isZero();
    }

    @Override
    public void close() {
        process.close();
    }
}
