package io.locker.cli.commands;

import io.locker.cli.support.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code locker run} for the help and the completion; the real one does not go through picocli. */
@Command(
        name = "run",
        description = "Runs a command while holding a lock, and exits with the command's exit code.",
        sortOptions = false,
        customSynopsis = "locker run [OPTIONS] NAME -- COMMAND [ARGUMENT...]")
final class RunCommandHelp implements Callable<Integer> {
    @Spec
    @Nullable
    CommandSpec spec;

    @Option(names = "--at", paramLabel = "ADDRESS", description = "The backend. Default: LOCKER_AT, or else file:.")
    @Nullable
    String at;

    @Option(
            names = {"-w", "--wait"},
            paramLabel = "TIME",
            description = "Maximum wait. Default: no limit.")
    @Nullable
    String wait;

    @Option(
            names = {"-n", "--no-wait"},
            description = "Fail if a live client has the lock.")
    boolean noWait;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "The lease: how long the lock outlives a crash. Default: 45s.")
    @Nullable
    String ttl;

    @Option(
            names = {"-s", "--shared"},
            description = "Acquire the lock in shared mode.")
    boolean shared;

    @Option(
            names = {"-x", "--exclusive"},
            description = "Acquire the lock in exclusive mode, which is the default.")
    boolean exclusive;

    @Option(names = "--permits", paramLabel = "N/M", description = "Acquire N of a semaphore's M permits.")
    @Nullable
    String permits;

    @Option(
            names = "--hold-at-least",
            paramLabel = "TIME",
            description = "Minimum hold time, even if the command exits earlier.")
    @Nullable
    String holdAtLeast;

    @Option(
            names = "--once-per",
            paramLabel = "TIME",
            description = "Skip the command if it has succeeded within this time, or the job is paused. Without this"
                    + " option, a pause does not apply.")
    @Nullable
    String oncePer;

    @Option(
            names = "--overdue-after",
            paramLabel = "TIME",
            description = "Show the job as overdue after this time without a run. Default: twice --once-per.")
    @Nullable
    String overdueAfter;

    @Option(names = "--history", description = "Record this run for locker jobs. Default: only with --once-per.")
    boolean history;

    @Option(names = "--no-history", description = "Do not record this run, even with --once-per.")
    boolean noHistory;

    @Option(
            names = "--purpose",
            paramLabel = "TEXT",
            description = "The purpose that locker ls and locker show print. Default: the command's name.")
    @Nullable
    String purpose;

    @Option(
            names = "--kill-after",
            paramLabel = "TIME",
            description = "Delay between TERM and KILL if the lock is lost. Default: 10s.")
    @Nullable
    String killAfter;

    @Option(
            names = {"-E", "--conflict-exit-code"},
            paramLabel = "N",
            description = "The exit code if the lock is busy. Default: 75.")
    @Nullable
    String conflictExitCode;

    @Option(
            names = "--die-with-parent",
            description = "Fail unless the system can stop the command when locker is killed.")
    boolean dieWithParent;

    @Option(names = "--no-die-with-parent", description = "Let the command continue if locker is killed.")
    boolean noDieWithParent;

    @Option(names = "--quiet", description = "Do not report waiting, a busy lock or a skipped run.")
    boolean quiet;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the lock.")
    @Nullable
    String name;

    @Parameters(index = "1..*", paramLabel = "COMMAND", description = "The command and its arguments, after --.")
    List<String> command = new ArrayList<>();

    @Override
    public Integer call() {
        return ExitCode.USAGE;
    }
}
