package io.locker.testsupport.coldstart;

import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Imitates a container's CPU limit of 100m on Linux, by stopping a process whenever it has used up its quota. */
final class CpuLimit {
    private static final int SLOWDOWN = 10;
    private static final long TICK = Duration.ofMillis(10).toNanos();
    private static final long MAX_RUN = Duration.ofSeconds(280).toNanos();

    /** The index of {@code utime} among the fields that follow the name in {@code /proc/PID/stat}. */
    private static final int USER_TICKS = 11;

    private CpuLimit() {}

    /** Runs a program to its end. The limit does not apply to its children. */
    static TestProcess.Result run(TestProcess.Builder program) throws InterruptedException {
        try (TestProcess shell = TestProcess.command("sh").input(Redirect.PIPE).start();
                TestProcess process = program.environment("JAVA_TOOL_OPTIONS", "-XX:ActiveProcessorCount=1")
                        .start()) {
            long end = System.nanoTime() + MAX_RUN;
            long used = 0;
            while (process.isAlive() && System.nanoTime() - end < 0) {
                long periodStart = System.nanoTime();
                TimeUnit.NANOSECONDS.sleep(TICK);
                long more = processorTime(process.pid()) - used;
                if (more > 0) {
                    used += more;
                    shell.type("kill -s STOP " + process.pid() + "\n");
                    TimeUnit.NANOSECONDS.sleep(periodStart + more * SLOWDOWN - System.nanoTime());
                    shell.type("kill -s CONT " + process.pid() + "\n");
                }
            }
            return new TestProcess.Result(process.exitCode(Duration.ofSeconds(1)), process.out());
        }
    }

    private static long processorTime(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return (Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[USER_TICKS + 1])) * TICK;
        } catch (IOException ended) {
            return 0;
        }
    }
}
