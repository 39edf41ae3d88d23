package io.locker.cli.commands;

import io.locker.cli.support.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** Lists {@code locker server} in the help and the completion. The launcher starts it, as a program of its own. */
@Command(name = "server", description = "Runs a node of the lock server; locker help server lists its settings.")
final class ServerPlaceholderCommand implements Callable<Integer> {
    @Unmatched
    List<String> settings = new ArrayList<>();

    @Override
    public Integer call() {
        throw CommandException.usage(
                "The server is not in this jar; start it with the launcher script: locker server.");
    }
}
