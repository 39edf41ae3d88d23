package io.locker.hold;

import java.util.Objects;

/** Validates the text that a program supplies, so that every store can return it unchanged. */
public final class UnicodeValidation {
    private UnicodeValidation() {}

    /**
     * Returns the text, unless it is not well-formed Unicode.
     *
     * @param what the name of the argument, for the message
     * @throws IllegalArgumentException if the text contains an unpaired surrogate, which cannot be encoded
     */
    public static String whole(String what, String text) {
        Objects.requireNonNull(text, what);
        int index = indexOfUnpairedSurrogate(text);
        if (index >= 0) {
            throw new IllegalArgumentException("The text must not contain an unpaired surrogate. text=" + what
                    + " index=" + index + " character=U+" + Integer.toHexString(text.charAt(index)));
        }
        return text;
    }

    private static int indexOfUnpairedSurrogate(String text) {
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            if (Character.getType(text.codePointAt(i)) == Character.SURROGATE) {
                return i;
            }
        }
        return -1;
    }
}
