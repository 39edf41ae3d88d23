package io.locker.cli.run;

import io.locker.api.AcquireOptions;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.cli.run.RunOptions.ChildOptions;
import io.locker.cli.run.RunOptions.Claim;
import io.locker.cli.run.RunOptions.DieWithParent;
import io.locker.cli.run.RunOptions.History;
import io.locker.cli.run.RunOptions.Share;
import io.locker.cli.run.RunOptions.Visibility;
import io.locker.cli.support.ArgumentRedactor;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.Durations;
import io.locker.cli.support.ExitCode;
import io.locker.internal.text.NearestName;
import io.locker.jobs.history.JobSchedule;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the words after {@code locker run} by hand: {@code [options] NAME -- command arguments...}. A parser that is
 * fed by annotations would take longer than the rest of the start.
 */
final class RunParser {
    /** Options that are followed by a value. */
    static final Set<String> WITH_VALUE = Set.of(
            "--at",
            "--wait",
            "--ttl",
            "--permits",
            "--hold-at-least",
            "--once-per",
            "--overdue-after",
            "--purpose",
            "--kill-after",
            "--conflict-exit-code");

    /** Options that stand alone. */
    static final Set<String> ALONE = Set.of(
            "--no-wait",
            "--shared",
            "--exclusive",
            "--die-with-parent",
            "--no-die-with-parent",
            "--quiet",
            "--history",
            "--no-history");

    private static final Duration DEFAULT_LEASE = Duration.ofSeconds(45);
    private static final Duration DEFAULT_KILL_AFTER = Duration.ofSeconds(10);
    private static final Duration LEAST_LEASE = Duration.ofMillis(100);

    private static final int GREATEST_EXIT_CODE = 255;

    private final Map<String, String> given = new HashMap<>();
    private @Nullable String name;

    private RunParser() {}

    /**
     * Parses the words that follow {@code run}.
     *
     * @throws CommandException if they make no sense; says in one sentence why
     */
    static RunOptions parse(List<String> words) {
        int end = words.indexOf("--");
        RunParser parser = new RunParser();
        parser.readAll(end < 0 ? words : words.subList(0, end));
        if (parser.name == null && end >= 0 && isEscapedName(words.subList(end + 1, words.size()))) {
            parser.name = words.get(end + 1);
            end += 2;
        }
        if (parser.name == null) {
            // If --wait has consumed the name as its value, this reports that mistake instead.
            parser.longestWait();
            throw CommandException.usage("locker run requires a lock name. usage: locker run NAME -- command");
        }
        if (end < 0 || end == words.size() - 1) {
            throw CommandException.usage(
                    "The lock name must be followed by -- and a command. usage: locker run NAME -- command");
        }
        return parser.options(lockName(parser.name), words.subList(end + 1, words.size()));
    }

    /** A name that looks like an option stands between two separators: {@code -- -name -- command}. */
    private static boolean isEscapedName(List<String> rest) {
        return rest.size() >= 2
                && rest.getFirst().startsWith("-")
                && rest.get(1).equals("--");
    }

    private static LockName lockName(String name) {
        try {
            return new LockName(name);
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(String.valueOf(e.getMessage()));
        }
    }

    private void readAll(List<String> words) {
        FlockOptions letters = new FlockOptions();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            int equals = word.startsWith("--") ? word.indexOf('=') : -1;
            String option = equals < 0 ? word : word.substring(0, equals);
            if (WITH_VALUE.contains(option)) {
                if (equals < 0 && i == words.size() - 1) {
                    throw CommandException.usage("This option requires a value. option=" + option);
                }
                remember(option, equals < 0 ? words.get(++i) : word.substring(equals + 1));
            } else if (ALONE.contains(word)) {
                remember(word, "");
            } else if (FlockOptions.begins(word)) {
                i = letters.read(words, i);
            } else {
                readName(word);
            }
        }
        for (Map.Entry<String, String> option : letters.longOptions().entrySet()) {
            remember(option.getKey(), option.getValue());
        }
    }

    private void remember(String option, String value) {
        if (given.put(option, value) != null) {
            throw CommandException.usage("An option must not be repeated. option=" + option);
        }
    }

    private void readName(String word) {
        if (word.startsWith("-")) {
            String option = ArgumentRedactor.withoutValue(word);
            if (ALONE.contains(option)) {
                throw CommandException.usage("This option takes no value. option=" + option);
            }
            if (option.equals("-c")) {
                throw CommandException.usage("Unknown option; write -- sh -c 'COMMAND' instead. option=-c");
            }
            Set<String> known = new HashSet<>(WITH_VALUE);
            known.addAll(ALONE);
            throw CommandException.usage("Unknown option. option=" + option + NearestName.hint(option, known));
        }
        if (name != null) {
            throw CommandException.usage(
                    "The command must be separated from the name by --. name=" + name + " next=" + word);
        }
        name = word;
    }

    private RunOptions options(LockName lock, List<String> command) {
        excludeEachOther("--wait", "--no-wait");
        excludeEachOther("--shared", "--permits");
        excludeEachOther("--exclusive", "--shared");
        excludeEachOther("--exclusive", "--permits");
        excludeEachOther("--die-with-parent", "--no-die-with-parent");
        excludeEachOther("--history", "--no-history");
        excludeEachOther("--overdue-after", "--no-history");
        excludeEachOther("--once-per", "--shared");
        excludeEachOther("--once-per", "--permits");
        Claim claim = new Claim(share(), longestWait(), lease(), positive("--hold-at-least", Duration.ZERO), oncePer());
        return new RunOptions(given.get("--at"), lock, claim, care(), command);
    }

    private void excludeEachOther(String one, String other) {
        if (given.containsKey(one) && given.containsKey(other)) {
            throw CommandException.usage("These options are mutually exclusive. options=" + one + "," + other);
        }
    }

    private Share share() {
        String permits = given.get("--permits");
        if (permits != null) {
            return permits(permits);
        }
        return given.containsKey("--shared") ? Share.SHARED : Share.EXCLUSIVE;
    }

    private static Share permits(String text) {
        int slash = text.indexOf('/');
        int permits = slash < 0 ? -1 : number(text.substring(0, slash));
        int limit = slash < 0 ? -1 : number(text.substring(slash + 1));
        if (permits < 1 || limit < permits) {
            throw CommandException.usage("--permits must be N/M with N from 1 to M, such as 1/4. --permits=" + text);
        }
        return new Share(LockMode.SHARED, permits, limit);
    }

    /** Returns the number, or -1 if the text is none of at most nine digits. */
    private static int number(String text) {
        boolean digits = !text.isEmpty() && text.length() <= 9;
        for (int i = 0; digits && i < text.length(); i++) {
            digits = text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        return digits ? Integer.parseInt(text) : -1;
    }

    private @Nullable Duration longestWait() {
        String wait = given.get("--wait");
        if (wait != null) {
            return Durations.parse("--wait", wait);
        }
        return given.containsKey("--no-wait") ? Duration.ZERO : null;
    }

    private Duration lease() {
        Duration lease = positive("--ttl", DEFAULT_LEASE);
        if (lease.compareTo(LEAST_LEASE) < 0) {
            throw CommandException.usage("--ttl must be at least 100ms. --ttl=" + given.get("--ttl"));
        }
        return lease;
    }

    private @Nullable Duration oncePer() {
        String period = given.get("--once-per");
        return period == null ? null : Durations.parsePositive("--once-per", period);
    }

    private Duration positive(String option, Duration otherwise) {
        String value = given.get(option);
        return value == null ? otherwise : Durations.parsePositive(option, value);
    }

    private ChildOptions care() {
        String killAfter = given.get("--kill-after");
        Duration grace = killAfter == null ? DEFAULT_KILL_AFTER : Durations.parse("--kill-after", killAfter);
        DieWithParent die = DieWithParent.IF_POSSIBLE;
        if (given.containsKey("--die-with-parent")) {
            die = DieWithParent.ALWAYS;
        } else if (given.containsKey("--no-die-with-parent")) {
            die = DieWithParent.NEVER;
        }
        return new ChildOptions(
                grace,
                die,
                conflictExitCode(),
                given.containsKey("--quiet"),
                new Visibility(purpose(), history(), schedule()));
    }

    private @Nullable String purpose() {
        String purpose = given.get("--purpose");
        try {
            return purpose == null
                    ? null
                    : AcquireOptions.defaults().purpose(purpose).purpose();
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(
                    "--purpose must have at most 200 characters and no control characters. --purpose=" + purpose);
        }
    }

    private History history() {
        if (given.containsKey("--history") || given.containsKey("--overdue-after")) {
            return History.ON;
        }
        return given.containsKey("--once-per") && !given.containsKey("--no-history")
                ? History.IF_PERMITTED
                : History.OFF;
    }

    private @Nullable JobSchedule schedule() {
        Duration period = positive("--once-per", Duration.ZERO);
        Duration overdueAfter = positive("--overdue-after", Duration.ZERO);
        if (overdueAfter.isZero()) {
            return period.compareTo(JobSchedule.SHORTEST_PERIOD) < 0 ? null : JobSchedule.ofPeriod(period);
        }
        if (overdueAfter.compareTo(period) <= 0) {
            throw CommandException.usage("--overdue-after must be longer than --once-per. --overdue-after="
                    + given.get("--overdue-after") + " --once-per=" + given.get("--once-per"));
        }
        return new JobSchedule(period, overdueAfter);
    }

    private int conflictExitCode() {
        String text = given.get("--conflict-exit-code");
        if (text == null) {
            return ExitCode.BUSY;
        }
        int code = number(text);
        if (code < 0 || code > GREATEST_EXIT_CODE) {
            throw CommandException.usage("An exit code must be a number from 0 to 255. --conflict-exit-code=" + text);
        }
        return code;
    }
}
