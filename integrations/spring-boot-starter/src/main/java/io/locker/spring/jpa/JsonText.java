package io.locker.spring.jpa;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares JSON texts that a database has accepted, ignoring what it may normalize: spaces, escapes, the notation of
 * numbers, and the order and repetition of keys.
 */
final class JsonText {
    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|[\\[\\]{}]|[^\\s,:\\[\\]{}]+");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|(.))");
    private static final Map<String, String> CONTROLS = Map.of("b", "\b", "f", "\f", "n", "\n", "r", "\r", "t", "\t");

    private JsonText() {}

    static boolean isSame(String one, String other) {
        try {
            return parse(one).equals(parse(other));
        } catch (NoSuchElementException | NumberFormatException notJson) {
            return false;
        }
    }

    private static Object parse(String text) {
        Iterator<String> tokens =
                TOKEN.matcher(text).results().map(MatchResult::group).iterator();
        return value(tokens.next(), tokens);
    }

    /** A string keeps its quotes, which tell it from a literal. */
    private static Object value(String first, Iterator<String> tokens) {
        if (first.equals("{")) {
            Map<Object, Object> members = new HashMap<>();
            for (String key = tokens.next(); !key.equals("}"); key = tokens.next()) {
                members.put(value(key, tokens), value(tokens.next(), tokens));
            }
            return members;
        }
        if (first.equals("[")) {
            List<Object> elements = new ArrayList<>();
            for (String next = tokens.next(); !next.equals("]"); next = tokens.next()) {
                elements.add(value(next, tokens));
            }
            return elements;
        }
        return first.startsWith("-") || Character.isDigit(first.charAt(0))
                ? new BigDecimal(first).stripTrailingZeros()
                : ESCAPE.matcher(first).replaceAll(escape -> Matcher.quoteReplacement(unescape(escape)));
    }

    private static String unescape(MatchResult escape) {
        return escape.group(1) != null
                ? Character.toString(Integer.parseInt(escape.group(1), 16))
                : CONTROLS.getOrDefault(escape.group(2), escape.group(2));
    }
}
