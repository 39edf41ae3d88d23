package io.locker.server.http.request;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** Strict decoding of UTF-8 and of percent-encoded paths and queries. */
final class StrictUrlDecoder {
    private StrictUrlDecoder() {}

    /** Decodes UTF-8. */
    static String utf8(byte[] bytes, String where) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw Problem.malformed("The text is not valid UTF-8. where=" + where)
                    .refused();
        }
    }

    /** Decodes a path segment. */
    static String part(String raw) {
        return decode(raw.replace("+", "%2B"));
    }

    /** Netty would accept other characters, and replace malformed UTF-8, so it only turns the escapes into bytes. */
    private static String decode(String raw) {
        if (raw.chars().anyMatch(c -> c > 0x7f || c <= ' ')) {
            throw Problem.malformed("A path must consist of visible ASCII characters; escape all others.")
                    .refused();
        }
        String bytes;
        try {
            bytes = QueryStringDecoder.decodeComponent(raw, StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException e) {
            throw Problem.malformed("A percent sign must be followed by two hexadecimal digits.")
                    .refused();
        }
        return utf8(bytes.getBytes(StandardCharsets.ISO_8859_1), "path");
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
            String key = decode(pair.substring(0, equals));
            if (fields.put(key, decode(pair.substring(equals + 1))) != null) {
                throw Problem.malformed("A query parameter must not be repeated. field=" + key)
                        .refused();
            }
        }
        return fields;
    }
}
