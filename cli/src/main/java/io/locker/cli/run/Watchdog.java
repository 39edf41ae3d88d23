package io.locker.cli.run;

import io.locker.cli.run.RunOptions.DieWithParent;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.jdbc.file.SessionWatchdogs;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A shell beside the command that ends all of the command's processes if this process dies first, as by KILL.
 *
 * <p>It learns of that death by the end of its input. It then finds the processes as {@link ProcessTree} does, and ends
 * them as {@link ProcessTreeTerminator} does. The lock lasts meanwhile: most backends wait for the lease, and
 * {@code file:} waits for {@linkplain SessionWatchdogs the watchdog}.
 *
 * <p>The command stays in the caller's process group, because a group of its own would lose the terminal. It is the
 * watchdog that leaves, so that no signal to the group reaches it.
 *
 * <p>The kernel's signal at a parent's death is not used. It reaches only the command itself. A script would die before
 * the watchdog has seen its children, and a child that has cleared its environment could no longer be found.
 */
final class Watchdog implements AutoCloseable {
    private static final String SHELL = "/bin/sh";
    private static final String SEARCH_PATH = "/usr/bin:/bin:" + Objects.toString(System.getenv("PATH"), "/sbin");

    /** Each line of the input has the grace in hundredths of a second, and the command's pid if that is known. */
    private static final String SCRIPT = """
            trap '' HUP INT QUIT TERM USR1 USR2
            session=${1#*=} grace=0 running= told=
            while read -r time pid; do grace=$time running=$pid; done

            clock() {
                read -r now _ </proc/uptime
                now=$((${now%.*} * 100 + 1${now#*.} - 100))
            }

            look() {
                next="$running $(grep -lsF "LOCKER_SESSION=$session" /proc/[0-9]*/environ)" running=
                while :; do
                    parents=
                    for pid in $next; do
                        pid=${pid#/proc/}
                        pid=${pid%/*}
                        case "$running " in *" $pid "*) continue ;; esac
                        read -r stat <"/proc/$pid/stat" || continue
                        case ${stat##*) } in [ZX]*) continue ;; esac
                        running="$running $pid" parents="$parents|$pid"
                    done
                    [ -n "$parents" ] || break
                    next=$(grep -lsE "^PPid:.(${parents#|})\\$" /proc/[0-9]*/status)
                done
                [ -n "$running" ]
            }

            is_cleaning_up() {
                for pid in $told; do
                    case "$running " in *" $pid "*) return 0 ;; esac
                done
                return 1
            }

            clock
            end=$((now + grace))
            while look && clock && [ $now -lt $((end + 500)) ]; do
                is_cleaning_up || { told=$running; kill -s TERM $running; }
                [ $now -lt $end ] || kill -s KILL $running
                sleep 0.05
            done
            """;

    private final @Nullable Process process;
    private Duration grace;
    private String command = "";

    private Watchdog(@Nullable Process process, Duration grace) {
        this.process = process;
        this.grace = grace;
    }

    /**
     * Refuses a command that must not survive this process, on a system that cannot have a watchdog.
     *
     * @throws CommandException in that case
     */
    static void requireIfDemanded(DieWithParent wish, Executables executables) {
        if (wish == DieWithParent.ALWAYS && !isPossible(executables)) {
            throw unavailable("");
        }
    }

    /** Returns where the watchdog finds its programs, even if the caller's {@code PATH} has none of them. */
    static Executables programs() {
        return new Executables(SEARCH_PATH);
    }

    private static boolean isPossible(Executables executables) {
        return Files.exists(Path.of("/proc/self/environ"))
                && executables.find(SHELL).isPresent()
                && executables.find("grep").isPresent()
                && executables.find("sleep").isPresent();
    }

    private static CommandException unavailable(String fields) {
        return new CommandException(
                ExitCode.CONFIGURATION,
                "--die-with-parent needs Linux with /proc, and must be able to start sh, grep and sleep." + fields);
    }

    /**
     * Starts a watchdog, or returns one that does nothing if none is wanted or possible. Call this before the command
     * starts.
     *
     * @param grace how long after TERM comes KILL; the lease must last longer than that
     * @throws CommandException if a watchdog is demanded and cannot be started
     */
    static Watchdog start(DieWithParent wish, String session, Duration grace) {
        Executables executables = programs();
        if (wish == DieWithParent.NEVER || !isPossible(executables)) {
            return new Watchdog(null, grace);
        }
        List<String> words = new ArrayList<>();
        Path setsid = executables.find("setsid").orElse(null);
        if (setsid != null) {
            words.add(setsid.toString());
        }
        // The arguments do not contain "locker", so that killing by that name spares the watchdog.
        Collections.addAll(words, SHELL, "-c", "eval \"$SCRIPT\"", "watchdog", SessionWatchdogs.argument(session));
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(new File("/"))
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", SEARCH_PATH, "SCRIPT", SCRIPT));
        try {
            return new Watchdog(builder.start(), grace).instruct();
        } catch (IOException e) {
            if (wish == DieWithParent.ALWAYS) {
                throw unavailable(" reason=" + e.getMessage());
            }
            return new Watchdog(null, grace);
        }
    }

    /** Names the command's process, which may clear the environment by which the watchdog would find it. */
    void watch(long pid) {
        command = Long.toString(pid);
        instruct();
    }

    /** Takes the grace away, because the lock is lost or has too little time left. */
    void hurry() {
        grace = Duration.ZERO;
        instruct();
    }

    private Watchdog instruct() {
        if (process != null) {
            String line = grace.toMillis() / 10 + " " + command + "\n";
            try {
                process.getOutputStream().write(line.getBytes(StandardCharsets.US_ASCII));
                process.getOutputStream().flush();
            } catch (IOException e) {
                // Somebody has killed the watchdog. This process still supervises the command.
            }
        }
        return this;
    }

    /** Dismisses the watchdog, which then leaves the command's remaining processes alone. Does not block. */
    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly();
        }
    }
}
