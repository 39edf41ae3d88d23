package io.locker.cli.commands;

import io.locker.Locker;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code locker show}: one lock, its holders and its queue. */
@Command(name = "show", description = "Shows the holders, the waiters and the value of a lock.", sortOptions = false)
final class ShowCommand implements Callable<Integer> {
    @Mixin
    CommonOptions where = new CommonOptions();

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the lock.")
    String name = "";

    @Override
    public Integer call() {
        LockStatus status = inspect(new LockName(LockNames.checked(name)));
        Terminal.out().println(json ? LockJson.of(status) : LockText.page(status));
        if (!json) {
            LockText.noteOnSeries(status.info()).ifPresent(Terminal::say);
        }
        return ExitCode.OK;
    }

    private LockStatus inspect(LockName lock) {
        if (where.reportMissingStore()) {
            return LockChanges.unused(lock);
        }
        try (Locker locker = where.open()) {
            return locker.statusOf(List.of(lock)).getFirst();
        }
    }
}
