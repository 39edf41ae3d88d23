package io.locker.statemachine;

import io.locker.api.LockMode;

/**
 * The part of a lock that a claim requests: a mode, or a number of permits of a semaphore.
 *
 * @param mode the mode; {@link LockMode#SHARED} for permits
 * @param permits the number of permits requested; 0 for a lock with modes
 * @param limit how many permits the semaphore has; 0 for a lock with modes
 */
public record Demand(LockMode mode, int permits, int limit) {
    private static final Demand EXCLUSIVE = new Demand(LockMode.EXCLUSIVE, 0, 0);
    private static final Demand UPDATE = new Demand(LockMode.UPDATE, 0, 0);
    private static final Demand SHARED = new Demand(LockMode.SHARED, 0, 0);

    /**
     * Validates the components.
     *
     * @throws IllegalArgumentException if there are permits without a limit, more permits than the limit, or permits in
     *     a mode other than shared
     */
    public Demand {
        if (limit == 0 && permits != 0) {
            throw new IllegalArgumentException("Permits require a limit. permits=" + permits);
        }
        if (limit != 0 && (permits < 1 || permits > limit)) {
            throw new IllegalArgumentException(
                    "The number of permits must be between 1 and the limit. permits=" + permits + " limit=" + limit);
        }
        if (limit != 0 && mode != LockMode.SHARED) {
            throw new IllegalArgumentException("The mode of permits must be SHARED. mode=" + mode);
        }
    }

    public static Demand exclusive() {
        return EXCLUSIVE;
    }

    public static Demand of(LockMode mode) {
        if (mode == LockMode.SHARED) {
            return SHARED;
        }
        return mode == LockMode.UPDATE ? UPDATE : EXCLUSIVE;
    }

    /**
     * Returns a demand for 1 to {@code limit} permits of a semaphore that has {@code limit} in total.
     *
     * @throws IllegalArgumentException if the number of permits or the limit is out of range
     */
    public static Demand permits(int permits, int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("A semaphore must have at least one permit. limit=" + limit);
        }
        return new Demand(LockMode.SHARED, permits, limit);
    }

    public boolean isExclusive() {
        return mode == LockMode.EXCLUSIVE;
    }

    /**
     * Returns the short readable form: {@code exclusive}, {@code update}, {@code shared}, or {@code 2/8} for two of
     * eight permits.
     */
    @Override
    public String toString() {
        if (limit > 0) {
            return permits + "/" + limit;
        }
        if (mode == LockMode.EXCLUSIVE) {
            return "exclusive";
        }
        return mode == LockMode.UPDATE ? "update" : "shared";
    }

    /**
     * Parses the format of {@link #toString()}.
     *
     * @throws IllegalArgumentException if the text is not a valid demand
     */
    static Demand parse(String text) {
        return switch (text) {
            case "exclusive" -> EXCLUSIVE;
            case "update" -> UPDATE;
            case "shared" -> SHARED;
            default -> parsePermits(text);
        };
    }

    private static Demand parsePermits(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            throw new IllegalArgumentException("A demand must be a mode or permits/limit. text=" + text);
        }
        return permits(LineCodec.parseInt(text.substring(0, slash)), LineCodec.parseInt(text.substring(slash + 1)));
    }
}
