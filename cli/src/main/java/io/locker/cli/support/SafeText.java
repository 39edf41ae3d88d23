package io.locker.cli.support;

/**
 * Sanitizes text from other clients, such as names and reasons, so that it cannot control a terminal or reorder a line.
 */
public final class SafeText {
    private SafeText() {}

    /**
     * Replaces each {@linkplain #isUnsafe unsafe} character with a question mark.
     *
     * @param text any text
     * @return one line that is safe to print
     */
    public static String of(String text) {
        StringBuilder safe = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
            int c = text.codePointAt(i);
            safe.appendCodePoint(isUnsafe(c) ? '?' : c);
        }
        return safe.toString();
    }

    /** Does the same for text with several lines, such as a stack trace, and keeps its lines and indentation. */
    static String ofLines(String text) {
        return String.join(
                "\n", text.replace("\t", "    ").lines().map(SafeText::of).toList());
    }

    /**
     * Returns whether a code point is a control character, a format character (which includes the bidirectional
     * controls), a line or paragraph separator, or an unpaired surrogate.
     */
    static boolean isUnsafe(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE -> true;
            default -> false;
        };
    }
}
