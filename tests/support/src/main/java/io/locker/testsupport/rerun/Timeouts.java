package io.locker.testsupport.rerun;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Distinguishes a wait that ran out from every other failure of a test. JUnit's own timeout is not such a wait, because
 * it ends a test that hangs.
 */
final class Timeouts {
    private static final Pattern TIMEOUT = Pattern.compile(
            "TimeoutException\\b|\\bin time\\b|\\btimed out\\b|\\btime ran out\\b|\\bwithin the request timeout\\b");

    private static final Pattern LIMIT = Pattern.compile("\\batMost=(PT[0-9HMS.]+)");

    /** Bounds the search, because causes can form a cycle. */
    private static final int MAX_CAUSES = 50;

    private Timeouts() {}

    /** Returns whether a wait of the test or a request of a client ran out, and nothing indicates a bug. */
    static boolean isTimeout(Throwable failure) {
        return causes(failure).stream().anyMatch(cause -> cause instanceof Await.OutOfTime || isLateResponse(cause))
                && !indicatesBug(failure)
                && Arrays.stream(failure.getSuppressed())
                        .noneMatch(other -> indicatesBug(other) || isFailedAssertion(other));
    }

    /** Returns whether a request timed out, or a wait whose stated limit is too short for an overloaded machine. */
    static boolean isShortTimeout(Throwable failure) {
        return causes(failure).stream().anyMatch(cause -> isLateResponse(cause) || isShortWait(cause));
    }

    private static boolean isShortWait(Throwable failure) {
        Matcher limit = LIMIT.matcher(failure.toString());
        return failure instanceof Await.OutOfTime
                && limit.find()
                && Duration.parse(limit.group(1)).compareTo(Await.SOON) < 0;
    }

    /** A test's thread may have seen two holders, and the wait may have run out only because that thread died. */
    private static boolean isFailedAssertion(Throwable failure) {
        return rootCause(failure) instanceof AssertionError
                && causes(failure).stream().noneMatch(Await.OutOfTime.class::isInstance);
    }

    private static boolean isLateResponse(Throwable failure) {
        return (failure instanceof BackendUnavailableException || failure instanceof OutcomeUnknownException)
                && TIMEOUT.matcher(rootCause(failure).toString()).find();
    }

    private static boolean indicatesBug(Throwable failure) {
        Throwable root = rootCause(failure);
        return root instanceof RuntimeException
                && !(root instanceof LockException)
                && !root.getClass().getSimpleName().endsWith("TimeoutException");
    }

    private static Throwable rootCause(Throwable failure) {
        List<Throwable> causes = causes(failure);
        return causes.get(causes.size() - 1);
    }

    private static List<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
    }
}
