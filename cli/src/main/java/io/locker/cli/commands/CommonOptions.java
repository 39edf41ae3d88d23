package io.locker.cli.commands;

import io.locker.Locker;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.Terminal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that all commands have. */
final class CommonOptions {
    private static final Duration LEASE = Duration.ofSeconds(5);

    @Option(names = "--at", paramLabel = "ADDRESS", description = "Where the locks live (LOCKER_AT; else file:).")
    @Nullable
    String at;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    String address() {
        return CliLockerFactory.address(at);
    }

    /** The backend as it may be shown to people. */
    String shown() {
        return CliLockerFactory.displayAddress(at);
    }

    /** For commands that take no lock: if no store is at the given path, says so and returns true. */
    boolean reportMissingStore() {
        boolean isMissing = CliLockerFactory.wouldCreateStoreAtGivenPath(at);
        if (isMissing) {
            Terminal.say("No store of locks is at this path; check the address. place=" + shown());
        }
        return isMissing;
    }

    Locker open() {
        return CliLockerFactory.open(at, LEASE);
    }
}
