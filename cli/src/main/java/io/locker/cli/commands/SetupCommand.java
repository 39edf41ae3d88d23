package io.locker.cli.commands;

import io.locker.api.BackendUnavailableException;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import io.locker.internal.setup.NotSetUp;
import io.locker.internal.setup.UpgradableSchema;
import io.locker.spi.Backend;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code locker setup}: creates or upgrades a backend's schema, and reports the difference that it then finds.
 *
 * <p>It takes no lock. The exit code is 77 if parts of the schema are still missing or outdated afterwards. Redis,
 * etcd, NIS and the lock server have nothing to create.
 */
@Command(
        name = "setup",
        description = "Creates or upgrades the tables, topics or files of a backend, and says what it did.",
        sortOptions = false)
final class SetupCommand implements Callable<Integer> {
    @Mixin
    CommonOptions where = new CommonOptions();

    @Override
    public Integer call() {
        Optional<List<String>> before = outdatedParts();
        try (Backend backend = CliLockerFactory.openBackend(where.at, true)) {
            if (backend instanceof UpgradableSchema schema) {
                schema.upgrade();
            }
        }
        Optional<List<String>> after = outdatedParts();
        List<String> remaining = after.orElse(List.of());
        List<String> installed = new ArrayList<>(before.orElse(List.of()));
        installed.removeAll(remaining);
        if (!remaining.isEmpty()) {
            throw new CommandException(
                    ExitCode.NOT_PERMITTED,
                    "Locker's schema is still not up to date; run this command as the schema's owner, while no backup"
                            + " or restore is running. outdated=" + remaining + " installed=" + installed + " place="
                            + where.shown());
        }
        String outcome;
        if (before.isEmpty() && after.isPresent()) {
            outcome = "Created Locker's store.";
        } else if (installed.isEmpty()) {
            outcome = "The backend is ready; there was nothing to create or upgrade.";
        } else {
            outcome = "Upgraded Locker's schema; repeat the grants of other users. installed=" + installed;
        }
        Terminal.out().println(outcome + " place=" + where.shown());
        return ExitCode.OK;
    }

    /**
     * Returns nothing if the backend has no store. One without a schema, such as Redis, has none before its first lock.
     */
    private Optional<List<String>> outdatedParts() {
        try (Backend backend = CliLockerFactory.openBackend(where.at, false)) {
            return Optional.of(backend instanceof UpgradableSchema schema ? schema.outdatedParts() : List.of());
        } catch (BackendUnavailableException e) {
            if (NotSetUp.caused(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
