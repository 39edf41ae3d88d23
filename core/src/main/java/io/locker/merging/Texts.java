package io.locker.merging;

import java.nio.charset.StandardCharsets;

/** Keeps the texts of operations and outcomes well-formed, so that every store returns them unchanged. */
final class Texts {
    private Texts() {}

    /** Returns whether a text has no unpaired surrogate. */
    static boolean isWellFormed(String text) {
        return StandardCharsets.UTF_8.newEncoder().canEncode(text);
    }

    /** Returns at most the given number of chars, without splitting a surrogate pair. */
    static String truncate(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        boolean isPair = length > 0 && Character.isHighSurrogate(text.charAt(length - 1));
        return text.substring(0, isPair ? length - 1 : length);
    }
}
