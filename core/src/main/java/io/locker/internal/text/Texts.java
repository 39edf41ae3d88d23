package io.locker.internal.text;

import java.nio.charset.StandardCharsets;

/** Keeps texts well-formed, so that every store returns them unchanged. */
public final class Texts {
    private Texts() {}

    /** Returns whether a text has no unpaired surrogate. */
    public static boolean isWellFormed(String text) {
        return StandardCharsets.UTF_8.newEncoder().canEncode(text);
    }

    /** Returns at most the given number of chars, without splitting a surrogate pair. */
    public static String truncate(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        boolean isPair = length > 0 && Character.isHighSurrogate(text.charAt(length - 1));
        return text.substring(0, isPair ? length - 1 : length);
    }
}
