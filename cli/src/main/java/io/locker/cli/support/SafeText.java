package io.locker.cli.support;

import io.locker.ui.text.UnsafeCharacters;

/**
 * Sanitizes text from other clients, such as names and reasons, so that it cannot control a terminal or reorder a line.
 *
 * <p>Control and format characters become {@code ?}. The option {@code --json} prints the exact text.
 */
public final class SafeText {
    private SafeText() {}

    /**
     * Replaces each {@linkplain UnsafeCharacters unsafe} character with a question mark, which leaves one line that is
     * safe to print.
     */
    public static String of(String text) {
        StringBuilder safe = new StringBuilder(text.length());
        text.codePoints().forEach(c -> safe.appendCodePoint(UnsafeCharacters.include(c) ? '?' : c));
        return safe.toString();
    }

    /** Does the same for text with several lines, such as a stack trace, and keeps its lines and indentation. */
    static String ofLines(String text) {
        return String.join(
                "\n", text.replace("\t", "    ").lines().map(SafeText::of).toList());
    }
}
