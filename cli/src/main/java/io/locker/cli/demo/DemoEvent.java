package io.locker.cli.demo;

import java.util.Locale;

/**
 * Something that happened.
 *
 * @param atMillis how long after the beginning of the act
 * @param who a person, or {@value #LOCKER}
 */
record DemoEvent(Act act, long atMillis, String who, Kind kind, Facts facts) {
    /** The locker at the station, which all want. */
    static final String LOCKER = "locker";

    /** What can happen. */
    enum Kind {
        /** An act begins. */
        BEGAN,
        /** Somebody wants the lock; at a merge point with a number of bags. */
        WAITS,
        /** Somebody holds the lock now, with a token. */
        GRANTED,
        /** Somebody has opened the locker, and seen a number of bags. */
        OPENED,
        /** A process was frozen. */
        ASLEEP,
        /** A process goes on. */
        AWAKE,
        /** Bags were put in, and others damaged that the writer had not seen. */
        PUT,
        /** The locker refused to take bags, because it had seen a greater token. */
        REFUSED,
        /** Somebody gives the lock back. */
        RELEASED,
        /** Somebody learns that he had lost the lock. */
        LOST,
        /** Somebody learns that his bags are in. */
        SETTLED,
        /** A process was killed. */
        KILLED,
        /** An act is over. */
        ENDED;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Kind of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }
    }

    /**
     * What is known of an event.
     *
     * @param token the token of the hold; empty if there is none
     * @param seen the greater token that was in the way; empty if there was none
     * @param bags a number of bags
     * @param damaged how many others were damaged
     */
    record Facts(String token, String seen, int bags, int damaged) {
        static final Facts NONE = ofBags(0);

        static Facts ofBags(int bags) {
            return new Facts("", "", bags, 0);
        }

        static Facts ofToken(String token) {
            return new Facts(token, "", 0, 0);
        }
    }

    /** Returns in whose lane it is seen. */
    String lane() {
        return act.people().contains(who) ? who : LOCKER;
    }
}
