package io.locker.cli.demo;

import io.locker.cli.demo.DemoEvent.Facts;

/** Says in a few words what happened, so that it fits into a lane. */
final class EventCaptions {

    /** What all acts are about. */
    static final String TITLE = "Alice and Bob want one locker at the station";

    private EventCaptions() {}

    /** What is seen in the lane of the one who did it; empty if that is nothing. */
    static String inLane(DemoEvent event, TokenNumbering tokens) {
        if (!event.who().equals(Act.GUEST)) {
            return doing(event, tokens);
        }
        return switch (event.kind()) {
            case GRANTED -> "held by " + event.who();
            case KILLED -> event.who() + " is killed";
            default -> "";
        };
    }

    /** What somebody does. */
    static String doing(DemoEvent event, TokenNumbering tokens) {
        Facts facts = event.facts();
        return switch (event.kind()) {
            case WAITS -> facts.bags() == 0 ? "wants the lock" : "waits, " + bags(facts.bags());
            case GRANTED ->
                event.act().showsTokens() ? "gets lock, token " + tokens.number(facts.token()) : "gets the lock";
            case OPENED -> "opens the door";
            case ASLEEP -> "falls asleep";
            case AWAKE -> "wakes up, goes on";
            case PUT -> "puts " + (facts.bags() == 1 ? "a bag" : bags(facts.bags())) + " in";
            case REFUSED -> "tries a bag";
            case RELEASED -> "gives lock back";
            case LOST -> "has lost the lock";
            case SETTLED -> "is served";
            case KILLED -> "is killed";
            case BEGAN, ENDED -> "";
        };
    }

    /** What comes of it for the locker; empty if nothing does. */
    static String effect(DemoEvent event, TokenNumbering tokens) {
        Facts facts = event.facts();
        return switch (event.kind()) {
            case PUT -> facts.damaged() == 0 ? "✓ " + bags(facts.bags()) + " added" : "✗ " + damage(facts.damaged());
            case REFUSED -> "✗ token " + tokens.number(facts.token()) + " is too old";
            default -> "";
        };
    }

    static String damage(int count) {
        return bags(count) + " damaged";
    }

    static String bags(int count) {
        return count + (count == 1 ? " bag" : " bags");
    }

    /** Says whether something went wrong at the locker, or would have. */
    static boolean isBad(DemoEvent event) {
        return event.facts().damaged() > 0 || event.kind() == DemoEvent.Kind.REFUSED;
    }

    /** Returns a time such as {@code 2.4 s}. */
    static String seconds(long millis) {
        return millis / 1000 + "." + millis / 100 % 10 + " s";
    }
}
