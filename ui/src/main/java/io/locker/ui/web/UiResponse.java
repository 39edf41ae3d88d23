package io.locker.ui.web;

import io.locker.ui.text.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** A response for the page. Its body is text, and is sent in UTF-8. */
public record UiResponse(int status, String type, String text) {
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                    + " require-trusted-types-for 'script'",
            "Cache-Control",
            "no-store",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "same-origin",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Cross-Origin-Opener-Policy",
            "same-origin");

    /** Escapes {@code <}, so that the body contains no markup even for a client that ignores its type. */
    static UiResponse json(int status, JsonObject object) {
        return new UiResponse(status, "application/json", object.toString().replace("<", "\\u003c"));
    }

    /** Returns an error response with a machine-readable code and a human-readable message. */
    public static UiResponse error(int status, String code, String message) {
        return json(status, new JsonObject().put("error", code).put("message", message));
    }

    /** Returns the refusal of a login. The advice is a sentence on where a valid token comes from. */
    public static UiResponse loginRequired(String message, String advice) {
        return json(
                401,
                new JsonObject()
                        .put("error", "login-required")
                        .put("message", message)
                        .put("advice", advice));
    }

    /** Returns the body. */
    public byte[] body() {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the headers that the transport must send, besides the type and the length. */
    public Map<String, String> headers() {
        Map<String, String> headers = new HashMap<>(HEADERS);
        if (status == 401) {
            headers.put("WWW-Authenticate", "Bearer");
        }
        return headers;
    }
}
