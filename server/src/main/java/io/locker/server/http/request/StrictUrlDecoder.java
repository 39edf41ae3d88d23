package io.locker.server.http.request;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** Strict decoding of UTF-8 and of percent-encoded paths and queries. */
final class StrictUrlDecoder {
    private StrictUrlDecoder() {}

    /** Decodes UTF-8. */
    static String utf8(byte[] bytes, String where) {
        try {
            CharBuffer text = StandardCharsets.UTF_8
                    .newDecoder()
                    .onMalformedInput(CodingErrorAction.REPORT)
                    .onUnmappableCharacter(CodingErrorAction.REPORT)
                    .decode(ByteBuffer.wrap(bytes));
            return text.toString();
        } catch (CharacterCodingException e) {
            throw Problem.malformed("The text is not valid UTF-8. where=" + where)
                    .refused();
        }
    }

    /** Decodes a path segment. */
    static String part(String raw) {
        return decode(raw, false);
    }

    private static String decode(String raw, boolean plusIsBlank) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(raw.length());
        for (int i = 0; i < raw.length(); i++) {
            char c = raw.charAt(i);
            if (c == '%') {
                int high = hex(raw, i + 1);
                int low = hex(raw, i + 2);
                if (high < 0 || low < 0) {
                    throw Problem.malformed("A percent sign must be followed by two hexadecimal digits. index=" + i)
                            .refused();
                }
                out.write(high * 16 + low);
                i += 2;
            } else if (c > 0x7f || c <= ' ') {
                throw Problem.malformed(
                                "A path must consist of visible ASCII characters; escape all others. index=" + i)
                        .refused();
            } else {
                out.write(c == '+' && plusIsBlank ? ' ' : c);
            }
        }
        return utf8(out.toByteArray(), "path");
    }

    private static int hex(String raw, int at) {
        return at < raw.length() && raw.charAt(at) < 0x80 ? Character.digit(raw.charAt(at), 16) : -1;
    }

    /** Decodes a query string. */
    static Map<String, Object> query(String raw) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (raw.isEmpty()) {
            return fields;
        }
        for (String pair : raw.split("&", -1)) {
            int equals = pair.indexOf('=');
            if (equals <= 0) {
                throw Problem.malformed("A query must consist of key=value pairs, joined by &.")
                        .refused();
            }
            String key = decode(pair.substring(0, equals), true);
            if (fields.put(key, decode(pair.substring(equals + 1), true)) != null) {
                throw Problem.malformed("A query parameter must not be repeated. field=" + key)
                        .refused();
            }
        }
        return fields;
    }
}
