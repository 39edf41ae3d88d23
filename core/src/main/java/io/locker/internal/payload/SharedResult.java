package io.locker.internal.payload;

/** Marks results that a store may keep as a single copy for all their receivers. */
public final class SharedResult {
    private static final String MARK = "*";

    /** A reference to a shorter result would save little. */
    private static final int MIN_LENGTH = 200;

    private SharedResult() {}

    /** Marks a result if it is long enough to be worth sharing. */
    public static String mark(String result) {
        return result.length() < MIN_LENGTH ? result : MARK + result;
    }

    public static boolean isMarked(String result) {
        return result.startsWith(MARK);
    }

    public static String unmark(String result) {
        return isMarked(result) ? result.substring(MARK.length()) : result;
    }
}
