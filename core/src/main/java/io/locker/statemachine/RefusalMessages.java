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
            case "Too many claims wait" -> "The lock has too many waiters";
            case "A shared hold cannot become more than that" ->
                "A shared hold cannot be upgraded; acquire the lock in update mode instead";
            case "A hold over several locks cannot become more than that" ->
                "A hold on several locks cannot be upgraded";
            case "A semaphore has no modes" -> "A semaphore's permits cannot be upgraded or downgraded";
            case "The claim names too many locks" ->
                "The multi-lock has too many names to be granted in one step; add multiLocks=ordered to the address"
                        + " of all clients, so that they take the locks one by one";
            case "A text is too long" -> "A field exceeds its maximum length";
            default -> stored;
        };
    }
}
