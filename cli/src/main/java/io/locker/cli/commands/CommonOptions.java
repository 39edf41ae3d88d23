package io.locker.cli.commands;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.Terminal;
import io.locker.internal.setup.NotSetUp;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that all commands have. */
final class CommonOptions {
    private static final Duration LEASE = Duration.ofSeconds(5);

    /** Each attempt to open is a login. */
    private static final long MIN_PAUSE_MILLIS = 500;

    @Option(names = "--at", paramLabel = "ADDRESS", description = "The backend. Default: LOCKER_AT, or else file:.")
    @Nullable
    String at;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    /** The outcome of the attempt in {@link #reportMissingStore}, until {@link #open} takes it. */
    private @Nullable Supplier<Locker> attempt;

    private boolean reported;
    private boolean checksSchema;

    String address() {
        return CliLockerFactory.address(at);
    }

    /** The backend as it may be shown to people. */
    String shown() {
        return CliLockerFactory.displayAddress(at);
    }

    /**
     * If Locker has not been used at the address, says so and returns true. Otherwise the caller must call
     * {@link #open} next, which continues this attempt instead of connecting again.
     */
    boolean reportMissingStore() {
        try {
            Locker opened = open();
            attempt = () -> opened;
        } catch (BackendUnavailableException e) {
            if (NotSetUp.caused(e)) {
                reportOnce(e);
                return true;
            }
            attempt = () -> {
                throw e;
            };
        }
        return false;
    }

    private void reportOnce(BackendUnavailableException missing) {
        if (!reported && !CliLockerFactory.isDefaultStore(at)) {
            Terminal.say(String.valueOf(missing.getMessage()));
        }
        reported = true;
    }

    /** Opens a client as soon as another one has set the backend up. */
    Locker openWhenSetUp(Duration pause) throws InterruptedException {
        while (reportMissingStore()) {
            TimeUnit.MILLISECONDS.sleep(Math.max(pause.toMillis(), MIN_PAUSE_MILLIS));
        }
        return open();
    }

    /** Reports an empty listing. The lock server omits the names that the user may not inspect. */
    void reportNone(String what) {
        boolean mayHide = CliLockerFactory.scheme(address()).matches("lockers?");
        Terminal.say("No " + what + " were found" + (mayHide ? " among the names that this user may inspect" : "")
                + ". place=" + shown());
    }

    /**
     * Opens a client that creates no table, topic or file. {@code run}, {@code setup} and {@code doctor --create} do
     * that.
     */
    Locker open() {
        Supplier<Locker> earlier = attempt;
        attempt = null;
        if (earlier != null) {
            return earlier.get();
        }
        Duration lease = CliLockerFactory.lease(LEASE);
        return checksSchema ? CliLockerFactory.openAndCheckSchema(at, lease) : CliLockerFactory.openExisting(at, lease);
    }

    /** Makes {@link #open} tell the user if the backend's schema is not up to date. */
    void checkSchema() {
        checksSchema = true;
    }
}
