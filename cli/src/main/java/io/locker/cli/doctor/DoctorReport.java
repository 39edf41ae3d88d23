package io.locker.cli.doctor;

import io.locker.cli.support.ArgumentRedactor;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.SafeText;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Answer;
import io.locker.spi.Checkup.Result;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import io.locker.ui.text.JsonObject;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The results of {@code locker doctor}, as text, as JSON and as an exit code.
 *
 * <p>The names of the JSON fields are promised; new ones may come.
 *
 * <ul>
 *   <li>{@code results} has the checks. {@code findings} and {@code notChecked} count its entries, and not those of
 *       {@code answers}.
 *   <li>{@code answers} has one entry for each of the questions {@code lock-now}, {@code restart}, {@code member-loss},
 *       {@code space}, {@code deletion} and {@code one-store}.
 *   <li>{@code status} is {@code sound}, {@code finding} or {@code not-checked}.
 *   <li>Only a finding has the fields {@code fix} and {@code weakens}, and an answer never has {@code weakens}. That
 *       field names the guarantee that is at risk: {@code linearizable}, {@code tokens-increase}, {@code durable},
 *       {@code prompt-wake-up} or {@code progress}.
 * </ul>
 */
public final class DoctorReport {
    private static final String ROW = "%-11s  %-11s  %s";

    private final String shownAddress;
    private final String secretAddress;
    private final List<Result> results;
    private final List<Answer> answers;
    private final Map<Question, List<String>> observations = new EnumMap<>(Question.class);
    private final int failureCode;

    /**
     * Creates a report.
     *
     * @param shownAddress the address without secrets
     * @param secretAddress the address as given, which is removed from any detail that quotes it
     * @param failureCode the exit code if the backend could not be used, and otherwise 0
     */
    DoctorReport(String shownAddress, String secretAddress, Checkup checkup, int failureCode) {
        this.shownAddress = shownAddress;
        this.secretAddress = secretAddress;
        results = checkup.results();
        answers = Stream.of(Question.values()).map(checkup::answer).toList();
        Stream.of(Question.values()).forEach(question -> observations.put(question, checkup.observations(question)));
        this.failureCode = failureCode;
    }

    /** Returns 0 without findings, 69 or 77 if the backend could not be used, and otherwise 1. */
    public int exitCode() {
        if (failureCode != ExitCode.OK) {
            return failureCode;
        }
        return count(Status.FINDING) == 0 ? ExitCode.OK : ExitCode.UNEXPECTED;
    }

    /** Returns the report as human-readable lines that are safe on a terminal. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Result result : results) {
            lines.add(ROW.formatted(label(result.status()), word(result.check()), redacted(result.detail())));
            result.weakens().ifPresent(guarantee -> {
                lines.add(ROW.formatted("", "", "Weakens: " + describe(guarantee)));
                lines.add(ROW.formatted("", "", "Fix: " + redacted(result.fix())));
            });
        }
        lines.add("");
        answers.forEach(answer -> lines.addAll(answerLines(answer)));
        lines.add("");
        lines.add("findings=" + count(Status.FINDING) + " notChecked=" + count(Status.NOT_CHECKED) + " address="
                + shownAddress);
        return lines.stream().map(SafeText::of).toList();
    }

    /** The results above already give the details of a finding. */
    private List<String> answerLines(Answer answer) {
        String start = "%-45s %s".formatted(wording(answer.question()), label(answer.status()));
        if (answer.status() == Status.FINDING) {
            return List.of(start);
        }
        List<String> lines = new ArrayList<>();
        for (String detail : details(answer)) {
            lines.add((lines.isEmpty() ? start + ": " : " ".repeat(start.length() + 2)) + detail);
        }
        return lines;
    }

    /** Returns the observations of a sound answer, or the reason for another. */
    private List<String> details(Answer answer) {
        List<String> observed = observations.getOrDefault(answer.question(), List.of());
        return (observed.isEmpty() ? Stream.of(answer.detail()) : observed.stream())
                .map(this::redacted)
                .toList();
    }

    private static String label(Status status) {
        return switch (status) {
            case SOUND -> "sound";
            case FINDING -> "FINDING";
            case NOT_CHECKED -> "not checked";
        };
    }

    private static String wording(Question question) {
        return switch (question) {
            case LOCK_NOW -> "Can a lock be taken now?";
            case RESTART -> "Does it survive a restart?";
            case MEMBER_LOSS -> "Does it survive the loss of one more member?";
            case SPACE -> "Is space or a quota running out?";
            case DELETION -> "Can something else delete Locker's records?";
            case ONE_STORE -> "Do all addresses lead to one store?";
        };
    }

    /** Returns the report as one JSON object. */
    public String json() {
        return new JsonObject()
                .put("address", shownAddress)
                .put("findings", count(Status.FINDING))
                .put("notChecked", count(Status.NOT_CHECKED))
                .put("results", results.stream().map(this::json).toList())
                .put("answers", answers.stream().map(this::json).toList())
                .toString();
    }

    private JsonObject json(Result result) {
        JsonObject json = new JsonObject()
                .put("check", word(result.check()))
                .put("status", word(result.status()))
                .put("detail", redacted(result.detail()));
        result.weakens()
                .ifPresent(guarantee -> json.put("weakens", word(guarantee)).put("fix", redacted(result.fix())));
        return json;
    }

    private JsonObject json(Answer answer) {
        JsonObject json = new JsonObject()
                .put("question", word(answer.question()))
                .put("status", word(answer.status()))
                .put("detail", String.join(" ", details(answer)));
        return answer.status() == Status.FINDING ? json.put("fix", redacted(answer.fix())) : json;
    }

    private String redacted(String detail) {
        return ArgumentRedactor.redact(detail, secretAddress).replace('\n', ' ');
    }

    private long count(Status status) {
        return results.stream().filter(result -> result.status() == status).count();
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Uses the words of docs/reference/guarantees.md. */
    private static String describe(Guarantee guarantee) {
        return switch (guarantee) {
            case LINEARIZABLE -> "promise 1, grants are linearizable";
            case TOKENS_INCREASE -> "promise 2, tokens increase";
            case DURABLE -> "grants are durable";
            case PROMPT_WAKE_UP -> "a waiter learns of a change at once";
            case PROGRESS -> "progress; clients cannot take or keep locks on a backend that they cannot use";
        };
    }
}
