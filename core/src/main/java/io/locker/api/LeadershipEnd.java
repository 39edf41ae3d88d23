package io.locker.api;

import java.util.Objects;
import java.util.Optional;

/**
 * A description of how a leadership ended.
 *
 * @param reason why the leadership ended
 * @param loss the loss if the reason is {@link Reason#LOST}; otherwise empty
 */
public record LeadershipEnd(Reason reason, Optional<Loss> loss) {
    /**
     * Validates the components.
     *
     * @param reason why the leadership ended
     * @param loss the loss if the reason is {@link Reason#LOST}
     */
    public LeadershipEnd {
        Objects.requireNonNull(reason, "reason");
        Objects.requireNonNull(loss, "loss");
        if (loss.isPresent() != (reason == Reason.LOST)) {
            throw new IllegalArgumentException(
                    "loss must be present if and only if the reason is LOST. reason=" + reason + " loss=" + loss);
        }
    }

    /** The reason why a leadership ended. */
    public enum Reason {
        /** The candidate resigned, or its body ended. */
        RESIGNED,
        /** The candidate handed over to another candidate. */
        HANDED_OVER,
        /** The candidate left the election. */
        LEFT,
        /** The lock was lost: the next leader may have started already. */
        LOST
    }
}
