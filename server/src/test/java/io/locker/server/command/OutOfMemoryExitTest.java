package io.locker.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a process exits when it runs out of memory, whichever thread gets the error. */
@Timeout(120)
@Tag("ci")
final class OutOfMemoryExitTest {

    /** The ways in which a thread gets and handles an OutOfMemoryError. */
    enum Refused {
        AND_DIES {
            @Override
            void happen() {
                new Thread(() -> fill(new ArrayList<>())).start();
            }
        },
        AND_A_LIBRARY_LOGS_IT {
            @Override
            void happen() {
                try {
                    fill(new ArrayList<>());
                } catch (OutOfMemoryError e) {
                    System.getLogger("some.library").log(Level.WARNING, "It failed.", new IllegalStateException(e));
                }
            }
        },
        AND_NOBODY_SAYS_SO {
            @Override
            void happen() {
                ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
                var _ = timer.schedule(() -> fill(Program.KEPT), 1, TimeUnit.MILLISECONDS);
            }
        };

        abstract void happen();

        private static void fill(List<byte[]> kept) {
            while (true) {
                kept.add(new byte[1 << 12]);
            }
        }
    }

    /** A process with threads that would keep it alive forever. */
    static final class Program {
        /** The memory that a thread keeps after its allocation has failed. */
        private static final List<byte[]> KEPT = new ArrayList<>();

        private Program() {}

        /** Exhausts the memory in the way that the argument names. */
        public static void main(String[] args) throws InterruptedException {
            ConsoleLogFormatter.begin(false);
            Refused.valueOf(args[0]).happen();
            new CountDownLatch(1).await();
        }
    }

    @ParameterizedTest
    @EnumSource
    void theProcessExitsImmediatelyAndReportsWhy(Refused refused) throws Exception {
        TestProcess.Result result = TestProcess.java(List.of("-Xmx32m"), Program.class, refused.name())
                .run();

        assertThat(result.exitCode()).as(result.output()).isEqualTo(OutOfMemoryExit.NO_MEMORY);
        assertThat(result.output()).contains("locker server: The node is out of memory and is exiting");
    }

    @Test
    void aHangingNodeDoesNotPreventTheProcessFromExiting() {
        CountDownLatch never = new CountDownLatch(1);

        ServerMain.stop(
                () -> {
                    try {
                        never.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                Duration.ofMillis(1));

        assertThat(never.getCount()).isEqualTo(1);
        never.countDown();
    }
}
