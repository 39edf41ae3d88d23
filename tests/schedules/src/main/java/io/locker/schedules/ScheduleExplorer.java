package io.locker.schedules;

import io.locker.testsupport.races.RandomPauses;
import io.locker.testsupport.races.Scenario;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.logging.LogManager;
import java.util.regex.Pattern;
import kotlin.Unit;
import org.pastalab.fray.core.TestRunner;
import org.pastalab.fray.core.command.Configuration;
import org.pastalab.fray.core.command.ExecutionInfo;
import org.pastalab.fray.core.command.LambdaExecutor;
import org.pastalab.fray.core.command.NetworkDelegateType;
import org.pastalab.fray.core.command.SystemTimeDelegateType;
import org.pastalab.fray.core.randomness.ControlledRandomProvider;

/**
 * Runs the scenarios under Fray in turn, each time with the next seed, and each at least once.
 *
 * <p>Rarely, Fray itself throws in {@code Thread.isInterrupted} while a pool shuts down. Such a schedule is printed as
 * {@code ABORTED}, and counts neither as passed nor as failed.
 */
public final class ScheduleExplorer {
    private static final PrintStream OUT = System.out;

    private enum Outcome {
        PASSED,
        FAILED,
        ABORTED
    }

    private ScheduleExplorer() {}

    /** Takes a pattern of scenarios, the first seed, the seconds to spend, and a directory for Fray's files. */
    public static void main(String[] args) {
        Pattern wanted = Pattern.compile(args[0]);
        List<Scenario> scenarios = Scenario.all().stream()
                .filter(scenario -> wanted.matcher(scenario.toString()).find())
                .toList();
        if (scenarios.isEmpty()) {
            System.err.println("No scenario matches; a name looks like upgrade/close/store. pattern=" + wanted);
            exit(64);
        }
        long firstSeed = Long.parseLong(args[1]);
        long end =
                System.nanoTime() + Duration.ofSeconds(Long.parseLong(args[2])).toNanos();
        OUT.println("Exploring schedules. scenarios=" + scenarios.size() + " seed=" + firstSeed);
        System.setOut(new PrintStream(OutputStream.nullOutputStream())); // Fray clears the screen for each schedule
        LogManager.getLogManager().reset();
        // The threads that Locker shares across the process must start outside Fray, which would wait for their end.
        Scenario.all().get(0).run(0, new RandomPauses(0));

        int passed = 0;
        int failed = 0;
        for (int runs = 0; runs < scenarios.size() || System.nanoTime() - end < 0; runs++) {
            Outcome outcome = explore(scenarios.get(runs % scenarios.size()), firstSeed + runs, Path.of(args[3]));
            passed += outcome == Outcome.PASSED ? 1 : 0;
            failed += outcome == Outcome.FAILED ? 1 : 0;
        }
        OUT.println(passed + " passed, " + failed + " failed");
        exit(failed == 0 && passed > 0 ? 0 : 1);
    }

    /** On the JDK that Fray has instrumented, {@code System.exit} ends the process with 0, whatever it is given. */
    private static void exit(int status) {
        Runtime.getRuntime().exit(status);
    }

    private static Outcome explore(Scenario scenario, long seed, Path files) {
        PriorityScheduler scheduler = new PriorityScheduler(seed);
        LambdaExecutor race = new LambdaExecutor(() -> {
            scenario.run(seed, scheduler);
            return Unit.INSTANCE;
        });
        Throwable fault = new TestRunner(configuration(race, scheduler, files)).run();
        if (fault == null) {
            return Outcome.PASSED;
        }
        Outcome outcome = isCrashOfFray(fault) ? Outcome.ABORTED : Outcome.FAILED;
        OUT.println(outcome + "; replay with: tests/schedules/explore --seconds 0 --seed " + seed + " " + scenario);
        fault.printStackTrace(OUT);
        return outcome;
    }

    /** A pool that shuts down calls {@code isInterrupted} on its threads, and Fray throws if it does not know one. */
    private static boolean isCrashOfFray(Throwable fault) {
        return fault.getCause() instanceof NullPointerException crash
                && crash.getStackTrace().length > 0
                && crash.getStackTrace()[0].getClassName().equals("org.pastalab.fray.core.RunContext")
                && crash.getStackTrace()[0].getMethodName().startsWith("threadIsInterrupted");
    }

    /** With a mock clock and timed blocks, a sleep ends only when no thread can run. */
    private static Configuration configuration(LambdaExecutor race, PriorityScheduler scheduler, Path files) {
        return new Configuration(
                new ExecutionInfo(race, false, false, -1),
                files,
                /* iter= */ 1,
                /* timeout= */ 600,
                scheduler,
                new ControlledRandomProvider(),
                /* fullSchedule= */ false,
                /* exploreMode= */ false,
                /* noExitWhenBugFound= */ true,
                /* isReplay= */ false,
                /* noFray= */ false,
                /* dummyRun= */ false,
                NetworkDelegateType.NONE,
                SystemTimeDelegateType.MOCK,
                /* virtualTimeDelta= */ 1,
                /* ignoreTimedBlock= */ false,
                /* sleepAsYield= */ false,
                /* resetClassLoader= */ false,
                /* redirectStdout= */ false,
                /* abortThreadExecutionAfterMainExit= */ false,
                /* resolveRacingOperationStackTraceHash= */ false,
                /* timelineCoverageType= */ null);
    }
}
