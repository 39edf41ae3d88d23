package io.locker.cli.run;

import io.locker.Locker;
import io.locker.api.LockException;
import io.locker.cli.run.RunOptions.History;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.SafeText;
import io.locker.cli.support.Terminal;
import io.locker.jobs.LockJob;

/** Warnings of runs that are valid, but probably do not do what their user expects. None of them stops a run. */
final class RunWarnings {

    private RunWarnings() {}

    /** Warns of what works with {@code flock}, but not here. */
    static void checkCommandLine(RunOptions options) {
        for (String word : options.command()) {
            if (word.contains("/fd/") && word.matches("\\S*/(dev|proc/self)/fd/([3-9]|[1-9][0-9]+)")) {
                Terminal.say("The command inherits no file descriptor above 2, so it cannot use what a shell's <(...)"
                        + " or >(...) has opened; write that inside bash -c 'COMMAND'. argument=" + word);
                break;
            }
        }
        String name = options.name().value();
        boolean looksLikeFile = name.startsWith("./") || name.endsWith(".lock");
        if (looksLikeFile && Terminal.isTerminal() && !CliLockerFactory.hasAddress(options.place())) {
            Terminal.say("A lock's name is not a file, and the default store belongs to this user alone; to exclude"
                    + " other users, give all of them the same --at. name=" + name);
        }
    }

    /**
     * Says so if a run without {@code --once-per} belongs to a paused job. That takes a request, so only a run that is
     * recorded or has a terminal asks.
     */
    static void checkPause(Locker locker, RunOptions options) {
        if (options.care().visibility().history() == History.OFF && !Terminal.isTerminal()) {
            return;
        }
        try {
            LockJob.of(locker.job(options.name().value()))
                    .currentPause()
                    .ifPresent(pause -> Terminal.say(
                            "The job is paused, but the pause does not apply to a run without --once-per. name="
                                    + options.name() + " by=" + SafeText.of(pause.by()) + " at=" + pause.at()));
        } catch (LockException e) {
            // The run does not depend on the answer.
        }
    }
}
