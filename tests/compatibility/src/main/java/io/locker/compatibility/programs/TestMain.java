package io.locker.compatibility.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/**
 * Runs the test classes that the arguments name, and exchanges files with {@link TestJvm} in its directory.
 *
 * <p>A released test cannot be repaired if it depends on the speed of the machine. So a test that fails runs once more,
 * alone, and the summary names it. A failed assertion is final unless a wait ran out, because it may have seen two
 * holders.
 */
final class TestMain {
    static final String DIRECTORY = "released.directory";
    static final String INTENDED = "intended.txt";
    static final String LEFT_OUT = "left-out.txt";
    static final String MATCHED = "matched.txt";
    static final String SUMMARY = "summary.txt";
    static final String FAILURES = "failures.txt";

    private static final String PARALLEL = "junit.jupiter.execution.parallel.";

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 50;

    private final Path directory = Path.of(System.getProperty(DIRECTORY));
    private final List<String> intended = Files.readAllLines(directory.resolve(INTENDED));
    private final List<String> leftOut = Files.readAllLines(directory.resolve(LEFT_OUT));
    private final Set<String> matched = new TreeSet<>();

    private TestMain() throws IOException {}

    public static void main(String[] classes) {
        // A failed test may have left threads behind.
        try {
            new TestMain().run(classes);
            System.exit(0);
        } catch (IOException | RuntimeException | Error e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private void run(String[] classes) throws IOException {
        Logger witness = Logger.getLogger(TestMain.class.getName());
        witness.addHandler(new StreamHandler());
        TestExecutionSummary first = execute(Stream.of(classes).map(DiscoverySelectors::selectClass), true);
        if (first.getTestsFoundCount() == 0 && matched.isEmpty()) {
            throw new IllegalStateException("JUnit found no tests. classes=" + List.of(classes));
        }
        List<String> summary = new ArrayList<>();
        summary.add("%d passed, %d failed, %d skipped, %d intended differences, in %d s"
                .formatted(
                        first.getTestsSucceededCount(),
                        first.getTotalFailureCount(),
                        first.getTestsFoundCount() - first.getTestsSucceededCount() - first.getTestsFailedCount(),
                        matched.size(),
                        (first.getTimeFinished() - first.getTimeStarted()) / 1000));
        List<String> failures = new ArrayList<>();
        if (witness.getHandlers().length == 0) {
            failures.add("JUnit\tA test has reset java.util.logging, so the tests beside it may have missed warnings.");
        }
        for (Failure failure : first.getFailures()) {
            failure.getException().printStackTrace();
            if (!isFailedAssertion(failure.getException()) && passesAlone(failure)) {
                summary.add("passed only when it ran again, alone: " + describe(failure));
            } else {
                failures.add(describe(failure));
            }
        }
        Files.write(directory.resolve(MATCHED), matched);
        Files.write(directory.resolve(SUMMARY), summary);
        Files.write(directory.resolve(FAILURES), failures);
    }

    /** The release has its own class for a wait that ran out, so only the name is known here. */
    private static boolean isFailedAssertion(Throwable failure) {
        List<Throwable> causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        return causes.stream().anyMatch(AssertionError.class::isInstance)
                && causes.stream()
                        .noneMatch(cause -> cause.getClass().getSimpleName().matches("OutOfTime|.*TimeoutException"));
    }

    private boolean passesAlone(Failure failure) {
        String id = failure.getTestIdentifier().getUniqueId();
        TestExecutionSummary second = execute(Stream.of(DiscoverySelectors.selectUniqueId(id)), false);
        return second.getTotalFailureCount() == 0 && second.getTestsSucceededCount() > 0;
    }

    private TestExecutionSummary execute(Stream<DiscoverySelector> selectors, boolean parallel) {
        PostDiscoveryFilter filter = test -> {
            String name = test.getSource().map(TestMain::name).orElse("");
            if (intended.contains(name)) {
                matched.add(name);
            }
            return FilterResult.includedIf(!intended.contains(name) && !leftOut.contains(name));
        };
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectors.toList())
                                .filters(filter)
                                .configurationParameter("junit.jupiter.execution.timeout.default", "2 m")
                                .configurationParameter(PARALLEL + "enabled", Boolean.toString(parallel))
                                .configurationParameter(PARALLEL + "mode.classes.default", "concurrent")
                                .configurationParameter(PARALLEL + "config.executor-service", "worker_thread_pool")
                                .configurationParameter(PARALLEL + "config.dynamic.factor", "2")
                                .build(),
                        listener);
        return listener.getSummary();
    }

    /** Returns one line: the test's name, a tab, and the start of the exception's text. */
    private static String describe(Failure failure) {
        String cause = failure.getException().toString().replaceAll("\\s+", " ");
        return failure.getTestIdentifier().getSource().map(TestMain::name).orElse("JUnit") + "\t"
                + cause.substring(0, Math.min(cause.length(), 400));
    }

    private static String name(TestSource source) {
        if (source instanceof MethodSource method) {
            return withoutPackage(method.getClassName()) + "#" + method.getMethodName();
        }
        return source instanceof ClassSource type ? withoutPackage(type.getClassName()) : source.toString();
    }

    private static String withoutPackage(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }
}
