package io.locker.benchmarks.transactions;

import io.locker.benchmarks.clients.SqlConnections;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** The ways of the Quarkus application, which makes and times the calls in its own process. */
final class QuarkusBank implements AutoCloseable {
    private static final Path JAR = Path.of("benchmarks", "quarkus", "target", "quarkus-app", "quarkus-run.jar");

    private final TestProcess program;

    /** Keeps the accounts and the locks at one address. */
    QuarkusBank(String address) {
        program = TestProcess.command(ChildJvm.java(), "-jar", JAR.toString())
                .environment("LOCKER_AT", address)
                .environment("QUARKUS_DATASOURCE_JDBC_URL", SqlConnections.jdbc(address))
                .environment("JOB", "unused")
                .pipeOutput()
                .separateErrors()
                .start();
    }

    static void requireBuilt() {
        if (!Files.exists(JAR)) {
            throw new IllegalStateException("The Quarkus application is missing; build it as"
                    + " docs/evidence/performance.md says, or leave it out of --setups. path=" + JAR);
        }
    }

    Way way(boolean guards) {
        return (shape, time) -> {
            program.type("accounts " + guards + " " + shape.accounts + " " + shape.size + " " + shape.threads + " "
                    + time.toMillis() + "\n");
            return Way.Calls.parse(
                    Objects.requireNonNullElseGet(program.reader().readLine(), program::err));
        };
    }

    @Override
    public void close() {
        program.close();
    }
}
