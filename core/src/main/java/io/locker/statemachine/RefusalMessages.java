package io.locker.statemachine;

/**
 * The messages that users see for refusals. A lock table stores the detail of a refusal in its snapshots and includes
 * it in its digest, so the detail is part of the data format, whereas a message may differ between releases.
 */
public final class RefusalMessages {
    private RefusalMessages() {}

    /** Returns the message for a refusal: a sentence, followed by the fields of its detail. */
    public static String of(Reply.Refused refused) {
        String detail = refused.detail();
        int end = detail.indexOf(". ");
        return end < 0 ? detail : sentence(detail.substring(0, end)) + detail.substring(end);
    }

    private static String sentence(String stored) {
        return switch (stored) {
            case "The name is in use as something else: each is a lock (0), or a semaphore of so many permits" ->
                "All clients must use a name either as a lock (0) or as a semaphore with the same number of permits";
            case "Several locks at once need a backend that orders all locks" ->
                "This backend cannot acquire several locks atomically";
            case "Too many claims wait" ->
                "The lock has too many waiters, and each thread that waits to read or for permits counts as one; retry"
                        + " later, or let fewer threads wait for it";
            case "The lock has too many claims" ->
                "The lock has too many claims, and each thread that holds or awaits a shared hold or permits counts as"
                        + " one; retry later, or let fewer threads use it at a time";
            case "The session has too many claims" ->
                "The session has too many claims, which are the holds and waits of all threads of this client that use"
                        + " the same lease; release some, or divide them among several clients";
            case "The session has too many unacknowledged replies" ->
                "The session has too many unacknowledged replies, one for each recent request of any of its threads;"
                        + " retry later, or send fewer requests at a time";
            case "The table has too many locks" ->
                "The backend has too many locks that any client holds, awaits or has attached a value to; retry later,"
                        + " or use fewer names at a time";
            case "The table has too many sessions" ->
                "The backend has too many sessions, one for each lease that each client uses; retry later, or use"
                        + " fewer clients or fewer different leases";
            case "A shared hold cannot become more than that" ->
                "A shared hold cannot be upgraded; acquire the lock in update mode instead";
            case "A hold over several locks cannot become more than that" ->
                "A hold on several locks cannot be upgraded";
            case "A semaphore has no modes" -> "A semaphore's permits cannot be upgraded or downgraded";
            case "A text is too long" -> "A field exceeds its maximum length";
            default -> stored;
        };
    }
}
