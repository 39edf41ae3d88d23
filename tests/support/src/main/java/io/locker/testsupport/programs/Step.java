package io.locker.testsupport.programs;

import io.locker.api.LockMode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * One acquire, and its release.
 *
 * @param kind the API that it uses
 * @param names the names in ascending order; only a multi-lock has several
 * @param mode the mode of the hold
 * @param permits the permits of a semaphore, or 0
 * @param waiting how it waits
 * @param micros the number from which it derives its time limits and pauses
 * @param extras what else it does
 */
record Step(Kind kind, List<String> names, LockMode mode, int permits, Wait waiting, int micros, Set<Extra> extras) {
    /** The size of every semaphore. */
    static final int PERMITS = 3;

    private static final String ROW = "-row";

    enum Kind {
        LOCK,
        SEMAPHORE,
        ALL,
        JUC_VIEW,
        REENTRANT,
        READ_WRITE,
        MERGE,
        FLIGHT,
        /** So many acquires in a row that the client keeps the lock. */
        BURST;

        /** Returns whether a worker of any client holds the lock, and runs the rest of the chain. */
        boolean delegates() {
            return this == MERGE || this == FLIGHT;
        }

        boolean isJuc() {
            return this == JUC_VIEW || this == REENTRANT || this == READ_WRITE;
        }

        boolean returnsHold() {
            return this == LOCK || this == SEMAPHORE;
        }
    }

    enum Wait {
        BLOCK,
        TRY,
        TIMEOUT,
        INTERRUPT,
        POLL,
        ASYNC,
        ASYNC_CANCEL,
        TICKET,
        TICKET_CANCEL;

        boolean mayGiveUp() {
            return this != BLOCK && this != POLL && this != ASYNC && this != TICKET;
        }
    }

    enum Extra {
        CONVERT,
        REENTER,
        AT_LEAST,
        OTHER_LEASE,
        RELEASE_OUTER,
        RELEASE_ASYNC,
        RELEASE_INTERRUPTED
    }

    /** Returns a step that blocks for exclusive holds, and does nothing else. */
    static Step of(Kind kind, String... names) {
        return new Step(kind, List.of(names), LockMode.EXCLUSIVE, 0, Wait.BLOCK, 0, Set.of());
    }

    /** Returns one of the many names that sort between the given name and the next one of its program. */
    static String row(String name, int number) {
        return name + ROW + number;
    }

    static boolean isRow(String name) {
        return name.contains(ROW);
    }

    List<String> namesWithoutRows() {
        return names.stream().filter(name -> !isRow(name)).toList();
    }

    String name() {
        return names.get(0);
    }

    String lastName() {
        return names.get(names.size() - 1);
    }

    boolean has(Extra extra) {
        return extras.contains(extra);
    }

    /** Chooses between two equivalent calls. */
    boolean isEven() {
        return micros % 2 == 0;
    }

    Step with(Wait other) {
        return new Step(kind, names, mode, permits, other, micros, extras);
    }

    Step with(List<String> otherNames) {
        return new Step(kind, otherNames, mode, permits, waiting, micros, extras);
    }

    Step without(Extra extra) {
        Set<Extra> rest = EnumSet.copyOf(extras);
        rest.remove(extra);
        return new Step(kind, names, mode, permits, waiting, micros, rest);
    }

    @Override
    public String toString() {
        List<String> shown = new ArrayList<>(namesWithoutRows());
        if (shown.size() < names.size()) {
            shown.add(names.size() - shown.size() + " rows up to " + lastName());
        }
        return kind + "(" + String.join(", ", shown) + ")"
                + (permits > 0 ? ":" + permits : "")
                + (mode == LockMode.EXCLUSIVE ? "" : ":" + mode)
                + (waiting == Wait.BLOCK ? "" : ":" + waiting + "(" + micros + "us)")
                + (extras.isEmpty() ? "" : extras);
    }
}
