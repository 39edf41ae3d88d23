package io.locker.cli.run;

import io.locker.cli.run.RunEvent.Ended;
import io.locker.cli.run.RunEvent.Signalled;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The running command. */
final class ChildProcess {
    /** Signals after which a command is expected to end. */
    static final Set<String> ENDING = Set.of("TERM", "INT", "HUP", "QUIT");

    private final Process process;
    private final ProcessTree tree;
    private final Set<ProcessHandle> told = new HashSet<>();
    private final Set<ProcessHandle> warned = new HashSet<>();
    private boolean wasToldToEnd;

    private ChildProcess(Process process, ProcessTree tree) {
        this.process = process;
        this.tree = tree;
    }

    /**
     * Starts the command with the streams of this process.
     *
     * @param events where its end is put
     * @throws CommandException if the system cannot start it
     */
    static ChildProcess start(List<String> words, GrantEnvironment mark, Queue<RunEvent> events) {
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectInput(Redirect.INHERIT)
                .redirectOutput(Redirect.INHERIT)
                .redirectError(Redirect.INHERIT);
        ChildCommandBuilder.setEnvironment(builder.environment(), mark);
        try {
            Process process = builder.start();
            CompletableFuture<Void> _ = process.onExit().thenAccept(ended -> events.add(new Ended(ended.exitValue())));
            return new ChildProcess(process, new ProcessTree(process.toHandle(), mark));
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.CANNOT_EXECUTE, "The command cannot be executed. reason=" + e.getMessage());
        }
    }

    /**
     * Passes a signal on to the command itself. Its children get it from the command, as it sees fit; but what is left
     * of them when it has ended is told to end too.
     */
    void pass(Signalled signal) {
        if (ENDING.contains(signal.name())) {
            wasToldToEnd = true;
            tree.running();
        }
        if (signal.name().equals("TERM")) {
            process.destroy();
        } else if (process.isAlive()) {
            send(signal.name());
        }
    }

    /** Returns whether a signal to the group of this process also reaches the command. */
    boolean isInOurGroup() {
        return LinuxProcessInfo.shareGroup(ProcessHandle.current().pid(), process.pid());
    }

    /** Notes a signal that the command and its descendants have received from another process. */
    void noteReceived(Signalled signal) {
        if (!ENDING.contains(signal.name())) {
            return;
        }
        wasToldToEnd = true;
        long self = ProcessHandle.current().pid();
        for (ProcessHandle one : tree.running()) {
            if (LinuxProcessInfo.shareGroup(self, one.pid()) && !LinuxProcessInfo.ignores(one.pid(), signal.number())) {
                (signal.name().equals("TERM") ? told : warned).add(one);
            }
        }
    }

    /** Ends the descendants that remain after the command has exited on a signal. */
    void endRest(Duration grace) throws InterruptedException {
        new ProcessTreeTerminator(tree, told, warned).end(grace);
    }

    /** Every shell can send any signal; a program {@code kill} need not be there. */
    private void send(String signal) {
        try {
            new ProcessBuilder("/bin/sh", "-c", "kill -s \"$0\" \"$1\"", signal, Long.toString(process.pid()))
                    .redirectInput(Redirect.PIPE)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            // A system without a shell: TERM is what Java itself can send.
            process.destroy();
        }
    }

    long pid() {
        return process.pid();
    }

    boolean wasToldToEnd() {
        return wasToldToEnd;
    }

    ProcessTree tree() {
        return tree;
    }
}
