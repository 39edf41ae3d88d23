package io.locker.server.access;

import java.util.HexFormat;

/**
 * One line of the audit, in JSON: all values are strings.
 *
 * <ul>
 *   <li>{@code outcome} is {@code done}, {@code failed}, {@code nothing to do} or {@code unknown}, and {@code why} is
 *       the reason why an administrator's command failed.
 *   <li>{@code holder}, {@code sessionOf}, {@code purpose} and {@code fencingToken} are the holder, user, purpose and
 *       token of a hold that was broken.
 *   <li>{@code holds} says how many holds the break ended. The first 100 of them get a line each.
 *   <li>{@code from} is the address of a caller that was denied. {@code A via B} means that the request came from B,
 *       which claimed to forward it for A.
 * </ul>
 */
final class AuditLine {
    private static final int LONGEST = 600;

    private final StringBuilder out = new StringBuilder(200).append('{');

    AuditLine(String at, String event, String user) {
        put("at", at).put("event", event).put("user", user);
    }

    /** Adds a field. A long value is truncated, because it comes from a client. */
    AuditLine put(String key, String text) {
        if (out.length() > 1) {
            out.append(',');
        }
        quote(key);
        out.append(':');
        quote(text.length() > LONGEST ? text.substring(0, LONGEST) + "..." : text);
        return this;
    }

    private void quote(String text) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else if (c < ' ' || c >= 0x7f) {
                out.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                out.append(c);
            }
        }
        out.append('"');
    }

    /** Returns the line without a line terminator. */
    @Override
    public String toString() {
        return out + "}";
    }
}
