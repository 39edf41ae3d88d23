package io.locker.testkit;

import io.locker.spi.BackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Result;
import io.locker.spi.Checkup.Status;
import io.locker.spi.TimeSource;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/**
 * The results that a backend reports to {@code locker doctor}, in forms that a test can compare.
 *
 * @param results the results
 * @param isSetUp whether the backend is already set up, so that acquiring a lock would create nothing permanent
 */
public record Examination(List<Result> results, boolean isSetUp) {
    /** The clock offset at which a {@code TestCertificate}, which is valid for 90 days, is about to expire. */
    public static final Duration NEAR_EXPIRY = Duration.ofDays(85);

    /**
     * Examines a backend.
     *
     * @param provider the backend's provider
     * @param address the address
     * @return the examination
     */
    public static Examination of(BackendProvider provider, String address) {
        return of(provider, address, Duration.ZERO);
    }

    /**
     * Examines a backend from a machine whose wall clock is ahead.
     *
     * @param provider the backend's provider
     * @param address the address
     * @param ahead the amount by which the clock is ahead
     * @return the examination
     */
    public static Examination of(BackendProvider provider, String address, Duration ahead) {
        Checkup checkup = new Checkup(Clock.offset(Clock.systemUTC(), ahead));
        provider.examine(new OpenRequest(BackendUri.parse(address), Await.SOON, TimeSource.system()), checkup);
        return new Examination(checkup.results(), checkup.isSetUp());
    }

    /**
     * Returns the findings.
     *
     * @return for each finding, its check, its guarantee and its detail, such as {@code DURABILITY DURABLE The...}
     */
    public List<String> findings() {
        return results.stream()
                .filter(result -> result.status() == Status.FINDING)
                .map(result -> result.check() + " " + result.weakens().orElseThrow() + " " + result.detail())
                .toList();
    }

    /**
     * Returns the checks with a given outcome.
     *
     * @param status the outcome
     * @return the check of each result with that outcome
     */
    public List<Check> checks(Status status) {
        return results.stream()
                .filter(result -> result.status() == status)
                .map(Result::check)
                .toList();
    }
}
