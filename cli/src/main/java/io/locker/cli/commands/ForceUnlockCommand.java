package io.locker.cli.commands;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.FencingToken;
import io.locker.api.LockInfo;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.HolderText;
import io.locker.cli.support.Terminal;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code locker unlock --force}: ends all holds of a lock, whoever has them.
 *
 * <p>The exit code is 0 if the lock is already free, and 75 if no holder has the given token.
 */
@Command(name = "unlock", description = "Breaks a lock by ending all its holds.", sortOptions = false)
final class ForceUnlockCommand implements Callable<Integer> {
    @Mixin
    CommonOptions where = new CommonOptions();

    @Option(names = "--force", description = "Required, because the holder loses the lock while it is working.")
    boolean force;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            required = true,
            description = "The reason, which is reported to the holder.")
    String reason = "";

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "Break the lock only if one of its holders has this token, as printed by locker show. All"
                    + " holds end, also those with other tokens.")
    @Nullable
    String token;

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the lock.")
    String name = "";

    @Override
    public Integer call() {
        String checked = LockNames.checked(name);
        if (!force) {
            throw CommandException.usage("Breaking a lock requires --force. name=" + checked);
        }
        if (reason.isBlank()) {
            throw CommandException.usage("--reason must not be blank.");
        }
        if (reason.chars().anyMatch(Character::isISOControl)) {
            throw CommandException.usage("--reason must be one line, without control characters.");
        }
        FencingToken expected = token == null ? null : parseToken(token);
        if (where.reportMissingStore()) {
            return ExitCode.OK;
        }
        try (Locker locker = where.open()) {
            DistributedLock lock = locker.lock(checked);
            LockInfo before = expected == null
                    ? lock.breakHolds(reason)
                    : lock.breakHolds(reason, expected).orElseGet(() -> requireFree(lock.inspect()));
            Terminal.say(
                    before.isFree()
                            ? "The lock is not held. name=" + checked
                            : "The lock was broken. name=" + checked + ": " + HolderText.heldBy(before.holders()));
            if (before.holders().size() > 1) {
                Terminal.say("All holds have ended, whatever their tokens. holds="
                        + before.holders().size());
            }
            LockText.noteOnSeries(before).ifPresent(Terminal::say);
        }
        return ExitCode.OK;
    }

    private LockInfo requireFree(LockInfo lock) {
        if (!lock.isFree()) {
            throw new CommandException(
                    ExitCode.BUSY,
                    "The lock is held with a different token; that hold was not broken. --token=" + token + " "
                            + lock.explain()
                            + LockText.noteOnSeries(lock)
                                    .map(note -> " " + note)
                                    .orElse(""));
        }
        return lock;
    }

    private static FencingToken parseToken(String text) {
        try {
            return FencingToken.parse(text);
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(
                    "--token must be a positive number, as printed by locker show. --token=" + text);
        }
    }
}
