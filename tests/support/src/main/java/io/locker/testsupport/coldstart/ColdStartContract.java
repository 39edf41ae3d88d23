package io.locker.testsupport.coldstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.internal.failure.SlowStart;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A new JVM with a tenth of a processor and the default timeouts must open its client and get its first lock. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
public abstract class ColdStartContract {
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private List<String> addresses = List.of();

    /** Constructor for subclasses to call. */
    protected ColdStartContract() {}

    /**
     * Starts the backend's servers.
     *
     * @param folder a folder for certificates and data
     * @return an address without TLS and one with it, as far as the backend has them
     * @throws Exception if a server cannot be set up
     */
    protected abstract List<String> startServers(Path folder) throws Exception;

    /**
     * Returns the program that passes its client and its arguments to {@link #takeLock}.
     *
     * @return a main class whose first argument is the address; by default one that calls {@link Locker#open}
     */
    protected Class<?> program() {
        return Program.class;
    }

    /**
     * Starts a server that stops after the last test.
     *
     * @param kind the kind of server
     * @return the server
     */
    protected final TestServer start(ServerLaunchConfig kind) {
        return closeLater(TestServers.own(kind));
    }

    /**
     * Closes a resource after the last test.
     *
     * @param <T> the type of the resource
     * @param resource the resource
     * @return the resource
     */
    protected final <T extends AutoCloseable> T closeLater(T resource) {
        resources.push(resource);
        return resource;
    }

    /**
     * Returns the arguments of the tests.
     *
     * @return the addresses of the running servers
     */
    protected final Stream<String> addresses() {
        return addresses.stream();
    }

    @BeforeAll
    final void setUp(@TempDir Path folder) throws Exception {
        assumeTrue(OS.LINUX.isCurrentOs(), "The limit needs /proc.");
        addresses = startServers(folder);
    }

    @AfterAll
    final void tearDown() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @ParameterizedTest
    @MethodSource("addresses")
    final void aTryGetsTheFirstLock(String address) throws InterruptedException {
        assertSucceedsThrottled(java(address, Duration.ZERO));
    }

    @ParameterizedTest
    @MethodSource("addresses")
    final void aShortWaitGetsTheFirstLock(String address) throws InterruptedException {
        assertSucceedsThrottled(java(address, Duration.ofSeconds(1)));
    }

    /** Has none of the options that make the other JVMs of the tests start quickly. */
    private TestProcess.Builder java(String address, Duration wait) {
        String classPath = System.getProperty("java.class.path");
        return TestProcess.command(
                ChildJvm.java(),
                "-cp",
                classPath,
                program().getName(),
                address,
                wait.toString(),
                UUID.randomUUID().toString());
    }

    /**
     * Checks that a program exits with 0 although it has only a tenth of a processor.
     *
     * @param program the program
     * @throws InterruptedException if interrupted
     */
    protected static void assertSucceedsThrottled(TestProcess.Builder program) throws InterruptedException {
        TestProcess.Result result = runThrottled(program.environment(SlowStart.VARIABLE, ""));
        assertThat(result.exitCode())
                .as("the exit code after %s", result.output())
                .isZero();
    }

    /**
     * Runs a program with a tenth of a processor.
     *
     * @param program the program
     * @return its exit code and output
     * @throws InterruptedException if interrupted
     */
    protected static TestProcess.Result runThrottled(TestProcess.Builder program) throws InterruptedException {
        return CpuLimit.run(program.environment("AWS_EC2_METADATA_DISABLED", "true"));
    }

    /**
     * Takes and releases a lock in the throttled JVM.
     *
     * @param locker the client
     * @param arguments the arguments of the program
     * @throws InterruptedException if interrupted
     */
    public static void takeLock(Locker locker, String[] arguments) throws InterruptedException {
        Duration wait = Duration.parse(arguments[1]);
        DistributedLock lock = locker.lock(arguments[2]);
        Hold hold = wait.isZero() ? lock.tryAcquire().orElseThrow() : lock.acquire(AcquireOptions.within(wait));
        hold.check();
        hold.release();
    }

    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws InterruptedException {
            try (Locker locker = Locker.open(arguments[0])) {
                takeLock(locker, arguments);
            }
        }
    }
}
