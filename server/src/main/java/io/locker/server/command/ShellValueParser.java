package io.locker.server.command;

import io.locker.internal.text.UserFile;
import io.locker.server.access.ConfigLineReader;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a value that is written as in a shell: with quotes, a trailing comment, a variable, or a {@code ~}. Text in
 * single quotes is taken literally. An invalid value causes an {@link IllegalArgumentException} whose message gives the
 * reason.
 */
final class ShellValueParser {
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{([^}]*)}|([A-Za-z_][A-Za-z0-9_]*)|[({])|`");
    private static final Pattern COMMENT = Pattern.compile("(^|[\\s\\h])#");
    private static final Pattern OTHER_COMMENT = Pattern.compile("[\\s\\h](;|//)");
    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+:.*");
    /** Punctuation that suggests a mistake at either end of a path, including typographic quotes. */
    private static final String SUSPICIOUS_PUNCTUATION = "\"'`,;=\u2018\u2019\u201a\u201c\u201d\u201e\u00ab\u00bb";

    private final String text;
    private final boolean literal;

    private ShellValueParser(String text, boolean literal) {
        this.text = text;
        this.literal = literal;
    }

    /** Parses a value. */
    static ShellValueParser read(String written, Map<String, String> environment) {
        String text = ConfigLineReader.strip(written);
        char quote = text.isEmpty() ? ' ' : text.charAt(0);
        boolean quoted = quote == '"' || quote == '\'';
        if (quoted) {
            int end = text.indexOf(quote, 1);
            String remainder = end < 0 ? "" : ConfigLineReader.strip(text.substring(end + 1));
            if (end < 0 || !(remainder.isEmpty() || remainder.startsWith("#"))) {
                throw new IllegalArgumentException("A quoted value must end with a matching quote.");
            }
            text = text.substring(1, end);
        } else {
            Matcher remark = COMMENT.matcher(text);
            text = remark.find() ? ConfigLineReader.strip(text.substring(0, remark.start())) : text;
        }
        if (text.isEmpty()) {
            throw new IllegalArgumentException("The value is empty; specify a value or omit the setting.");
        }
        if (quote == '\'') {
            return new ShellValueParser(text, true);
        }
        if (!quoted && OTHER_COMMENT.matcher(text).find()) {
            throw new IllegalArgumentException(
                    "A comment must begin with #; if this is not a comment, quote the value.");
        }
        return new ShellValueParser(expand(visible(text), environment), quoted);
    }

    private static String visible(String text) {
        text.codePoints()
                .filter(c -> c != ' ' && (UserFile.isBlank(c) || Character.getType(c) == Character.FORMAT))
                .findFirst()
                .ifPresent(c -> {
                    throw new IllegalArgumentException(String.format(
                            "The value contains an invisible character; retype it. character=U+%04X index=%d",
                            c, text.indexOf(c)));
                });
        return text;
    }

    private static String expand(String text, Map<String, String> environment) {
        return VARIABLE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(known(variable(found, text), environment)));
    }

    private static String variable(MatchResult found, String text) {
        String name = found.group(1) != null ? found.group(1) : found.group(2);
        if (name == null) {
            throw new IllegalArgumentException(
                    "Command substitution is not supported. index=" + text.indexOf(found.group()));
        }
        return name;
    }

    private static String known(String variable, Map<String, String> environment) {
        String value = environment.getOrDefault(variable, "");
        if (value.isEmpty()) {
            throw new IllegalArgumentException("The environment variable is not set or is empty. variable=" + variable);
        }
        return value;
    }

    String text() {
        return text;
    }

    /** Returns the value as an absolute path. */
    Path path(Map<String, String> environment) {
        boolean home = text.equals("~") || text.startsWith("~/");
        if (!home && text.startsWith("~")) {
            throw new IllegalArgumentException("~user is not expanded; write the full path.");
        }
        if (!literal
                && (SUSPICIOUS_PUNCTUATION.indexOf(text.charAt(0)) >= 0
                        || SUSPICIOUS_PUNCTUATION.indexOf(text.charAt(text.length() - 1)) >= 0)) {
            throw new IllegalArgumentException(
                    "The path begins or ends with punctuation; if that is intended, use single quotes.");
        }
        if (!literal && ADDRESS.matcher(text).matches()) {
            throw new IllegalArgumentException("The value must be a path, not an address.");
        }
        try {
            return Path.of(home ? known("HOME", environment) + text.substring(1) : text)
                    .toAbsolutePath();
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException("The value is not a valid path.", e);
        }
    }
}
