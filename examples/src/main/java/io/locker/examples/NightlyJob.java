package io.locker.examples;

import static java.time.Duration.ofHours;

import io.locker.Locker;
import io.locker.api.FencingToken;

/** A job that several schedulers start, and that is to be done once. */
final class NightlyJob {
    private NightlyJob() {}

    /** The work of the job. */
    @FunctionalInterface
    interface Reports {
        void sendAll(FencingToken token);
    }

    /** Sends the reports unless some process has done so tonight, and returns whether this one did. */
    static boolean run(Locker locker, Reports reports) throws InterruptedException {
        // region once-per
        boolean ran = locker.job("nightly-report").runOncePer(ofHours(20), hold -> reports.sendAll(hold.token()));
        // endregion
        return ran;
    }
}
