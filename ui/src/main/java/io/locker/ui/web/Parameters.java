package io.locker.ui.web;

import io.locker.api.FencingToken;
import io.locker.api.LockName;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** The fields of a query or a form. Each method throws {@link RefusedException} for an invalid field. */
final class Parameters {
    private static final int MAX_TEXT = 1_000;

    private final Map<String, String> fields = new HashMap<>();

    Parameters(String encoded) {
        for (String field : encoded.split("&", -1)) {
            String[] parts = field.split("=", 2);
            if (!field.isEmpty() && fields.put(decode(parts[0]), parts.length == 2 ? decode(parts[1]) : "") != null) {
                throw RefusedException.badRequest("A field must not be given twice. field=" + parts[0]);
            }
        }
    }

    private static String decode(String encoded) {
        try {
            return URLDecoder.decode(encoded, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw RefusedException.badRequest("A field has an invalid percent escape.");
        }
    }

    /** Returns a field, or the empty string if it is absent. */
    String text(String name) {
        String text = fields.getOrDefault(name, "");
        if (text.length() > MAX_TEXT) {
            throw RefusedException.badRequest("A field is too long. field=" + name + " max=" + MAX_TEXT);
        }
        return text;
    }

    int number(String name, int min, int max, int absent) {
        String text = text(name);
        if (text.isEmpty()) {
            return absent;
        }
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) < min || Integer.parseInt(text) > max) {
            throw RefusedException.badRequest("The value must be a number within the allowed range. field=" + name
                    + " min=" + min + " max=" + max);
        }
        return Integer.parseInt(text);
    }

    LockName lockName() {
        try {
            return new LockName(text("name"));
        } catch (IllegalArgumentException e) {
            throw RefusedException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    /** To a backend, zero would mean any hold. */
    FencingToken token() {
        String text = text("token");
        try {
            if (text.matches("[1-9][0-9]*")) {
                return FencingToken.parse(text);
            }
        } catch (IllegalArgumentException tooLarge) {
            // Refused below.
        }
        throw RefusedException.badRequest("Breaking a lock requires the token of its hold. token=" + text);
    }
}
