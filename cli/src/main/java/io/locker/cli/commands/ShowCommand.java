package io.locker.cli.commands;

import io.locker.Locker;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code locker show}: one lock, its holders and its queue. */
@Command(name = "show", description = "Shows one lock: who holds it, who waits.", sortOptions = false)
final class ShowCommand implements Callable<Integer> {
    @Mixin
    CommonOptions where = new CommonOptions();

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    @Parameters(index = "0", paramLabel = "NAME", description = "The lock.")
    String name = "";

    @Override
    public Integer call() {
        LockInfo info = inspect(LockNames.checked(name));
        Terminal.out().println(json ? LockJson.of(info) : LockText.page(info));
        return ExitCode.OK;
    }

    private LockInfo inspect(String checked) {
        if (where.reportMissingStore()) {
            return new LockInfo(new LockName(checked), 0, List.of(), List.of(), Optional.empty());
        }
        try (Locker locker = where.open()) {
            return locker.lock(checked).inspect();
        }
    }
}
