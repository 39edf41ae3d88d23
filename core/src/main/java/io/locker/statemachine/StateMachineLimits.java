package io.locker.statemachine;

import org.jspecify.annotations.Nullable;

/** The size limits of a lock, a session and a table. Reaching one causes a refusal, never an out-of-memory error. */
public record StateMachineLimits(LockLimits lock, SessionLimits session, TableLimits table, SizeLimits sizes) {
    private static final StateMachineLimits DEFAULTS = new StateMachineLimits(
            new LockLimits(100_000, 200_000, Integer.MAX_VALUE),
            new SessionLimits(20_000, 20_000),
            new TableLimits(100_000, 1_000_000, 10_000),
            new SizeLimits(65_536, 1_024, 64));

    /** The minimum size of a claim in a document, which bounds a lock's waiters by what the store can keep. */
    private static final int CLAIM_SIZE = 100;

    /**
     * Limits of one lock.
     *
     * @param waiting the maximum number of waiting claims and unread results; it bounds the memory of a lock that is
     *     never released, and still lets a whole data center queue
     * @param claims the maximum number of claims including holders, so that readers cannot exhaust the memory either
     * @param document the maximum length of the lock's document in a store, in characters
     */
    public record LockLimits(int waiting, int claims, int document) {}

    /**
     * Limits of one session.
     *
     * @param claims the maximum number of claims at a time, so that one leaking client cannot fill the table
     * @param replies the maximum number of unacknowledged replies, which stops a client that acknowledges nothing
     */
    public record SessionLimits(int claims, int replies) {}

    /**
     * Limits of a table of locks.
     *
     * @param sessions the maximum number of open sessions; each costs a heartbeat and some memory
     * @param locks the maximum number of locks that are held, awaited or keep a value
     * @param searchSteps the maximum number of claims that one deadlock search examines; a search that reaches it finds
     *     nothing, which bounds the time of a command
     */
    public record TableLimits(int sessions, int locks, int searchSteps) {}

    /**
     * Limits of texts and lists.
     *
     * @param payload the maximum length, in characters, of a payload, a result, or an attached value; these travel
     *     through every replica
     * @param text the maximum length, in characters, of a holder, a purpose, an actor or a reason; enough for a
     *     human-readable sentence
     * @param names the maximum number of locks in one all-or-nothing claim; each adds to the cost of granting it
     */
    public record SizeLimits(int payload, int text, int names) {}

    public static StateMachineLimits defaults() {
        return DEFAULTS;
    }

    /** Returns the limits of a store whose documents have at most the given number of characters. */
    public static StateMachineLimits ofStore(int maxDocument) {
        int room = maxDocument / CLAIM_SIZE;
        int waiting = Math.clamp(room / 2, 1, DEFAULTS.lock.waiting);
        int claims = Math.clamp(room, 2, DEFAULTS.lock.claims);
        return DEFAULTS.with(new LockLimits(waiting, claims, maxDocument));
    }

    public StateMachineLimits with(LockLimits changed) {
        return new StateMachineLimits(changed, session, table, sizes);
    }

    public StateMachineLimits with(TableLimits changed) {
        return new StateMachineLimits(lock, session, changed, sizes);
    }

    Reply.@Nullable Refused refusalOf(Claim claim) {
        ClaimOrigin origin = claim.origin();
        if (origin.holder().length() > sizes.text) {
            return tooLong("holder", origin.holder(), sizes.text);
        }
        if (origin.purpose().length() > sizes.text) {
            return tooLong("purpose", origin.purpose(), sizes.text);
        }
        if (origin.actor().length() > sizes.text) {
            return tooLong("actor", origin.actor(), sizes.text);
        }
        if (claim.together().size() >= sizes.names) {
            return new Reply.Refused(
                    Reply.Refusal.TOO_LARGE,
                    "The claim names too many locks. names=" + (claim.together().size() + 1) + " limit=" + sizes.names);
        }
        return refusalOfPayload("payload", claim.payload());
    }

    Reply.@Nullable Refused refusalOfPayload(String field, String text) {
        return text.length() > sizes.payload ? tooLong(field, text, sizes.payload) : null;
    }

    /** Truncates a text that belongs to no claim and so cannot be refused. Never splits a surrogate pair. */
    String cut(String text) {
        if (text.length() <= sizes.text) {
            return text;
        }
        boolean isPair = sizes.text > 0 && Character.isHighSurrogate(text.charAt(sizes.text - 1));
        return text.substring(0, isPair ? sizes.text - 1 : sizes.text);
    }

    private static Reply.Refused tooLong(String field, String text, int limit) {
        return new Reply.Refused(
                Reply.Refusal.TOO_LARGE,
                "A text is too long. field=" + field + " length=" + text.length() + " limit=" + limit);
    }
}
