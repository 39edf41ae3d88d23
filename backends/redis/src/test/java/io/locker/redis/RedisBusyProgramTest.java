package io.locker.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.LockException;
import io.locker.internal.failure.SlowStart;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new JVM reports a silent server although another of its threads never stops loading classes. */
@Tag("ci")
final class RedisBusyProgramTest {
    @AutoClose
    private final TestServer server = TestServers.own(RedisLaunchConfig.PLAIN);

    @AutoClose
    private final FaultProxy proxy = new FaultProxy(server.port());

    @Test
    void anOpeningEnds() {
        proxy.freeze();
        try (TestProcess program = start("PT1S", "5s")) {
            assertReportsTheOutage(program);
        }
    }

    @Test
    void aFirstWaitEnds() {
        try (TestProcess program = start("PT5S", "5s")) {
            program.awaitOut("opened");
            proxy.freeze();
            program.type("\n");

            assertReportsTheOutage(program);
        }
    }

    @Test
    void anInvalidLimitIsRefused() {
        try (TestProcess program = start("PT5S", "soon")) {
            assertThat(program.exitCode()).isOne();
            assertThat(program.out()).contains("IllegalArgumentException: LOCKER_SLOW_START_LIMIT", "found=soon");
        }
    }

    /** The limit keeps the test short on an overloaded machine, where Locker's own start can be slow. */
    private TestProcess start(String requestTimeout, String limit) {
        return TestProcess.java(List.of(), Busy.class, "redis://127.0.0.1:" + proxy.port(), requestTimeout)
                .environment(SlowStart.VARIABLE, limit)
                .input(Redirect.PIPE)
                .start();
    }

    private static void assertReportsTheOutage(TestProcess program) {
        assertThat(program.exitCode(Await.EVENTUALLY)).as(program::out).isZero();
        assertThat(program.out()).contains("reported").doesNotContainPattern("loadingTime=[\\d.]+ ms");
    }

    static final class Busy {
        private Busy() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            Thread other = new Thread(Busy::defineClasses);
            other.setDaemon(true);
            other.start();
            LockerOptions options = LockerOptions.defaults().withRequestTimeout(Duration.parse(arguments[1]));
            try {
                Locker locker = Locker.open(arguments[0], options);
                System.out.println("opened");
                if (System.in.read() >= 0) {
                    System.out.println(locker.lock("orders").tryAcquireWithin(Duration.ofSeconds(1)));
                }
            } catch (LockException e) {
                System.out.println("reported " + e);
            }
        }

        private static void defineClasses() {
            while (true) {
                Proxy.newProxyInstance(
                        new ClassLoader() {}, new Class<?>[] {Runnable.class}, (proxy, method, values) -> null);
                LockSupport.parkNanos(Duration.ofMillis(40).toNanos());
            }
        }
    }
}
