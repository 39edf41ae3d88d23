package io.locker.server.access;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A reader of line-based configuration files. Empty lines, lines that begin with {@code #}, and white space at the ends
 * are ignored.
 */
public final class ConfigLineReader {
    /** Some editors write this character at the start of a file. */
    private static final char BYTE_ORDER_MARK = '\ufeff';

    private static final char ZERO_WIDTH_SPACE = '\u200b';
    private static final Pattern COMMENT = Pattern.compile("[\\s\\h]#([\\s\\h]|$)");

    private ConfigLineReader() {}

    /** A consumer of lines. */
    interface Taker {
        void take(int number, String line);
    }

    /**
     * Decodes the contents of a file.
     *
     * @param bytes the contents of the file
     * @return the text, without a byte order mark
     * @throws IllegalArgumentException if it is not UTF-8
     */
    public static String decode(byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return text.indexOf(BYTE_ORDER_MARK) == 0 ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("The file is not UTF-8 text.", e);
        }
    }

    /**
     * Returns whether a character counts as white space. Unlike {@link Character#isWhitespace(int)}, this includes
     * no-break spaces.
     *
     * @param character a code point
     * @return true for white space of any kind
     */
    public static boolean isBlank(int character) {
        return Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || character == BYTE_ORDER_MARK
                || character == ZERO_WIDTH_SPACE;
    }

    /**
     * Removes white space from both ends.
     *
     * @param text a text
     * @return the stripped text
     */
    public static String strip(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isBlank(text.charAt(from))) {
            from++;
        }
        while (from < to && isBlank(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    /** Removes a trailing comment, which begins at a {@code #} surrounded by white space. */
    static String withoutRemark(String text) {
        Matcher remark = COMMENT.matcher(text);
        return remark.find() ? strip(text.substring(0, remark.start())) : text;
    }

    /** Passes each significant line to the consumer; if that rejects a line, the exception has the line number. */
    static void each(String failure, String text, Taker taker) {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = strip(lines.get(i));
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            try {
                taker.take(i + 1, line);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(failure + " why=\"" + e.getMessage() + "\" line=" + (i + 1), e);
            }
        }
    }
}
