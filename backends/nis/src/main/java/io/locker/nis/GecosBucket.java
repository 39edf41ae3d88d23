package io.locker.nis;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What one account holds in its GECOS field: {@code version;key,field,field;key,field}. A tilde and two hexadecimal
 * digits stand for a character that is special in this format, to yppasswdd or to makedbm.
 *
 * @param version rises by one with each write of the account
 * @param items the fields of each lock or session that hashes to the account
 */
record GecosBucket(long version, Map<String, List<String>> items) {
    /**
     * The maximum size of a bucket in bytes. With the rest of its line it stays below 1024; makedbm drops a longer
     * line.
     */
    static final int CAPACITY = 880;

    private static final Pattern SPECIAL = Pattern.compile("[\\p{Cntrl}~;,:#\\\\]");
    private static final Pattern ESCAPED = Pattern.compile("~([0-7][0-9a-f])");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,16}");

    GecosBucket {
        items = Collections.unmodifiableMap(new TreeMap<>(items));
    }

    /** Parses a GECOS field; throws IllegalArgumentException if it is not a valid bucket. */
    static GecosBucket decode(String gecos) {
        List<String> parts = List.of(gecos.split(";", -1));
        Map<String, List<String>> items = new TreeMap<>();
        for (String item : parts.subList(1, parts.size())) {
            List<String> fields =
                    Stream.of(item.split(",", -1)).map(GecosBucket::unescape).toList();
            if (fields.size() < 3) {
                throw new IllegalArgumentException("An item must have a key and at least two fields.");
            }
            items.put(fields.getFirst(), fields.subList(1, fields.size()));
        }
        return new GecosBucket(number(parts.getFirst()), items);
    }

    /** Parses a numeric field; throws IllegalArgumentException if it is not a number. */
    static long number(String field) {
        if (!NUMBER.matcher(field).matches()) {
            throw new IllegalArgumentException("A number must have 1 to 16 digits.");
        }
        return Long.parseLong(field);
    }

    String encode() {
        StringBuilder gecos = new StringBuilder().append(version);
        items.forEach((key, fields) -> {
            gecos.append(';').append(escape(key));
            fields.forEach(field -> gecos.append(',').append(escape(field)));
        });
        return gecos.toString();
    }

    int bytes() {
        return encode().getBytes(StandardCharsets.UTF_8).length;
    }

    /** Returns the bucket with the same items and the next version, as the basis for the next write. */
    GecosBucket next() {
        return new GecosBucket(version + 1, items);
    }

    GecosBucket with(String key, List<String> fields) {
        Map<String, List<String>> changed = new TreeMap<>(items);
        changed.put(key, List.copyOf(fields));
        return new GecosBucket(version, changed);
    }

    GecosBucket without(Set<String> keys) {
        Map<String, List<String>> changed = new TreeMap<>(items);
        changed.keySet().removeAll(keys);
        return new GecosBucket(version, changed);
    }

    private static String escape(String text) {
        return SPECIAL.matcher(text)
                .replaceAll(found ->
                        "~" + HexFormat.of().toHexDigits((byte) found.group().charAt(0)));
    }

    private static String unescape(String text) {
        return ESCAPED.matcher(text)
                .replaceAll(
                        found -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(found.group(1)))));
    }
}
