package io.locker.cli.commands;

import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import io.locker.remote.ClusterAdminClient;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code locker cluster}: the nodes of a lock server. */
@Command(
        name = "cluster",
        description = "Shows, adds and removes the nodes of a lock server, changes its leader, and writes back-ups.",
        footerHeading = "%nExample:%n",
        footer = {"  locker cluster status --at locker://a,b,c"},
        synopsisSubcommandLabel = "COMMAND",
        sortOptions = false,
        subcommands = {
            ClusterStatusCommand.class,
            ClusterCommand.AddCommand.class,
            ClusterCommand.RemoveCommand.class,
            ClusterCommand.TransferCommand.class,
            ClusterCommand.BackupCommand.class
        })
final class ClusterCommand implements Callable<Integer> {
    /** The timeout of a change, which must let a new node receive the whole table. */
    private static final Duration LONGEST = Duration.ofMinutes(2);

    private static final Duration LONGEST_BACKUP = Duration.ofMinutes(30);

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    @Override
    public Integer call() {
        throw CommandException.usage("locker cluster requires a command: status, add, remove, transfer or backup."
                + " help=locker help cluster");
    }

    static ClusterAdminClient open(CommonOptions where, Duration timeout) {
        String at = where.address();
        // Checked first, because for another address the launcher leaves gRPC off the class path.
        if (!CliLockerFactory.scheme(at).matches("lockers?")) {
            throw CommandException.usage(
                    "locker cluster requires the address of a lock server, such as --at locker://host. at=" + at);
        }
        return ClusterAdminClient.open(at, timeout);
    }

    private static int change(CommonOptions where, Consumer<ClusterAdminClient> change, String done) {
        try (ClusterAdminClient cluster = open(where, LONGEST)) {
            change.accept(cluster);
        }
        Terminal.say(done);
        return ExitCode.OK;
    }

    /** {@code locker cluster add}. */
    @Command(
            name = "add",
            footerHeading = "%nExample:%n",
            footer = {"  locker cluster add d:7422 --at locker://a,b,c"},
            description = "Adds a node that was started with --join.",
            sortOptions = false)
    static final class AddCommand implements Callable<Integer> {
        @Mixin
        CommonOptions where = new CommonOptions();

        @Parameters(index = "0", paramLabel = "NODE", description = "The node's peer address: host:port.")
        String node = "";

        @Override
        public Integer call() {
            return change(where, cluster -> cluster.add(node), "The node was added. node=" + node);
        }
    }

    /** {@code locker cluster remove}. */
    @Command(
            name = "remove",
            footerHeading = "%nExample:%n",
            footer = {"  locker cluster remove c:7422 --at locker://a,b"},
            description = "Removes a node, which may be down.",
            sortOptions = false)
    static final class RemoveCommand implements Callable<Integer> {
        @Mixin
        CommonOptions where = new CommonOptions();

        @Parameters(index = "0", paramLabel = "NODE", description = "The node's peer address: host:port.")
        String node = "";

        @Override
        public Integer call() {
            return change(where, cluster -> cluster.remove(node), "The node was removed. node=" + node);
        }
    }

    /** {@code locker cluster transfer}. */
    @Command(
            name = "transfer",
            description = "Transfers leadership to another node, and waits until that node leads.",
            footerHeading = "%nExample:%n",
            footer = {"  locker cluster transfer b:7422 --at locker://a,b,c"},
            sortOptions = false)
    static final class TransferCommand implements Callable<Integer> {
        @Mixin
        CommonOptions where = new CommonOptions();

        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "NODE",
                description = "The new leader. Default: chosen automatically.")
        @Nullable
        String node;

        @Override
        public Integer call() {
            String to = node == null ? "" : node;
            return change(
                    where,
                    cluster -> cluster.transfer(to),
                    to.isEmpty() ? "Another node is now the leader." : "The node is now the leader. node=" + to);
        }
    }

    /** {@code locker cluster backup}. */
    @Command(
            name = "backup",
            footerHeading = "%nExample:%n",
            footer = {"  locker cluster backup locks.backup --at locker://a,b,c"},
            description = "Writes all locks and sessions to a file, for locker server restore.",
            sortOptions = false)
    static final class BackupCommand implements Callable<Integer> {
        @Mixin
        CommonOptions where = new CommonOptions();

        @Parameters(index = "0", paramLabel = "FILE", description = "The file to create; must not exist.")
        Path file = Path.of("");

        @Override
        public Integer call() {
            try (ClusterAdminClient cluster = open(where, LONGEST_BACKUP)) {
                cluster.backup(file);
            } catch (FileAlreadyExistsException e) {
                throw CommandException.usage("The file already exists; choose another name. file=" + file);
            } catch (IOException e) {
                throw new CommandException(
                        ExitCode.CONFIGURATION, "The file cannot be written. file=" + file + " why=\"" + e + "\"");
            }
            Terminal.say("The back-up is complete. file=" + file);
            return ExitCode.OK;
        }
    }
}
