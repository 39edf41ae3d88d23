package io.locker.server.access;

import io.locker.internal.text.UserFile;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A reader of line-based configuration files. Empty lines, lines that begin with {@code #}, and white space at the ends
 * are ignored.
 */
public final class ConfigLineReader {
    private static final Pattern COMMENT = Pattern.compile("[\\s\\h]#([\\s\\h]|$)");

    private ConfigLineReader() {}

    /** Removes white space from both ends. */
    public static String strip(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && UserFile.isBlank(text.charAt(from))) {
            from++;
        }
        while (from < to && UserFile.isBlank(text.charAt(to - 1))) {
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
    static void each(String failure, String text, BiConsumer<Integer, String> taker) {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = strip(lines.get(i));
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            try {
                taker.accept(i + 1, line);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(failure + " why=\"" + e.getMessage() + "\" line=" + (i + 1), e);
            }
        }
    }
}
