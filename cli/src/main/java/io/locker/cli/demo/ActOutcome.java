package io.locker.cli.demo;

import io.locker.cli.demo.DemoEvent.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The outcome of an act, derived from its events alone.
 *
 * @param text one line
 * @param expected whether it is what the act is there to show
 * @param good whether all bags are whole, and it is what was expected
 */
record ActOutcome(String text, boolean expected, boolean good) {

    private ActOutcome(String text, boolean expected) {
        this(text, expected, expected);
    }

    /** Returns the text behind a sign that says whether it is good. */
    String signed() {
        return (good ? "✓ " : "✗ ") + text;
    }

    /** Judges the events of an act, from its beginning. */
    static ActOutcome of(List<DemoEvent> events) {
        TokenNumbering tokens = new TokenNumbering();
        events.forEach(tokens::see);
        ActOutcome found = switch (events.getFirst().act()) {
            case NO_LOCK -> new ActOutcome(damage(events), damaged(events) > 0);
            case LEASE -> overwritten(events, tokens);
            case TOKEN -> refused(events, tokens);
            case MERGING -> merged(events);
        };
        boolean expected = found.expected && tokens.rise();
        String text = expected ? found.text : found.text + ". This is not the expected outcome";
        return new ActOutcome(text, expected, expected && damaged(events) == 0);
    }

    private static ActOutcome overwritten(List<DemoEvent> events, TokenNumbering tokens) {
        return first(
                        events,
                        event -> event.facts().damaged() > 0
                                && tokens.isOld(event.facts().token()))
                .map(late -> new ActOutcome(damage(events) + ": " + late.who() + " wrote over what came later", true))
                .orElseGet(() -> new ActOutcome(damage(events) + ", and nobody wrote late", false));
    }

    private static ActOutcome refused(List<DemoEvent> events, TokenNumbering tokens) {
        return first(events, event -> event.kind() == Kind.REFUSED)
                .map(late -> {
                    int old = tokens.number(late.facts().token());
                    int seen = tokens.number(late.facts().seen());
                    String text = "refused: token " + old + " is older than " + seen + "; " + damage(events);
                    return new ActOutcome(text, old < seen && damaged(events) == 0);
                })
                .orElseGet(() -> new ActOutcome(damage(events) + ", and nothing was refused", false));
    }

    private static ActOutcome merged(List<DemoEvent> events) {
        long openings = count(events, Kind.PUT);
        String text = bags(events) + " bags of " + count(events, Kind.SETTLED) + " people went in with " + openings
                + (openings == 1 ? " opening, " : " openings, ") + damaged(events) + " damaged";
        return new ActOutcome(text, openings == 1 && damaged(events) == 0);
    }

    private static Optional<DemoEvent> first(List<DemoEvent> events, Predicate<DemoEvent> which) {
        return events.stream().filter(which).findFirst();
    }

    private static String damage(List<DemoEvent> events) {
        return damaged(events) + " of " + bags(events) + " bags damaged";
    }

    private static long count(List<DemoEvent> events, Kind kind) {
        return events.stream().filter(event -> event.kind() == kind).count();
    }

    private static int damaged(List<DemoEvent> events) {
        return events.stream().mapToInt(event -> event.facts().damaged()).sum();
    }

    private static int bags(List<DemoEvent> events) {
        return events.stream()
                .filter(event -> event.kind() == Kind.PUT)
                .mapToInt(event -> event.facts().bags())
                .sum();
    }
}
