package io.locker.cli.demo;

import java.util.List;

/** One of the four ways in which the locker at the station is shared. */
enum Act {
    NO_LOCK(
            1,
            "No lock",
            "Nobody waits. Both have the locker open at once, and crush bags that the other has just put in."),
    LEASE(
            2,
            "A lock with a lease",
            "Alice falls asleep with the lock. Her lease ends and Bob gets it. She wakes up and goes on as if she still"
                    + " had it."),
    TOKEN(
            3,
            "A lock with a fencing token",
            "The same again, but each grant of the lock has a number, the token. The locker refuses one that is too"
                    + " old."),
    MERGING(
            4,
            "Merging",
            "Dave has the lock, and his process is killed. The next holder puts in everyone's bags, opening the"
                    + " locker once.");

    /** Somebody who has no lane of his own, because he does not stay: what he does is seen at the locker. */
    static final String GUEST = "Dave";

    private static final int COLUMNS = 80;
    private static final List<String> TWO = List.of("Alice", "Bob");
    private static final List<String> THREE = List.of("Alice", "Bob", "Carol");

    private final int number;
    private final String title;
    private final String caption;

    Act(int number, String title, String caption) {
        this.number = number;
        this.title = title;
        this.caption = caption;
    }

    /** Returns its number, from 1. */
    int number() {
        return number;
    }

    String title() {
        return title;
    }

    /** Returns what happens, for somebody who knows nothing of locks. */
    String caption() {
        return caption;
    }

    /** Returns the caption in lines that fit a terminal. */
    List<String> captionLines() {
        int end = caption.lastIndexOf(' ', COLUMNS - 1);
        return caption.length() < COLUMNS
                ? List.of(caption)
                : List.of(caption.substring(0, end), caption.substring(end + 1));
    }

    /** Returns whether tokens are shown: only where the locker checks them. */
    boolean showsTokens() {
        return this == TOKEN;
    }

    /** Returns who has a lane, besides the locker. */
    List<String> people() {
        return this == MERGING ? THREE : TWO;
    }

    /** Returns the act with a number, or refuses the number. */
    static Act numbered(int number) {
        for (Act act : values()) {
            if (act.number == number) {
                return act;
            }
        }
        throw new IllegalArgumentException("--act must be a number from 1 to 4. act=" + number);
    }
}
