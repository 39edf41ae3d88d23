package io.locker.server.http.request;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The reason why a request failed, in the form of RFC 9457.
 *
 * @param type the last segment of the problem type
 * @param message a constant sentence, followed by {@code key=value} fields
 * @param facts additional fields, by name
 */
public record Problem(int status, String type, String message, boolean retryIsSafe, Map<String, Object> facts) {
    private static final String URN = "urn:locker:problem:";

    /** An exception that carries a problem. */
    public static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Problem problem;

        public Refused(Problem problem) {
            super(problem.message(), null, false, false);
            this.problem = problem;
        }

        public Problem problem() {
            return problem;
        }
    }

    /** Returns a problem without additional fields. */
    public static Problem of(int status, String type, String message, boolean retryIsSafe) {
        return new Problem(status, type, message, retryIsSafe, Map.of());
    }

    /** Returns the problem for an invalid request, which a retry cannot fix. */
    public static Problem malformed(String message) {
        return of(400, "malformed", message, false);
    }

    /** Returns the problem for a request that the node cannot execute now; nothing was changed. */
    public static Problem unavailable(String message) {
        return of(503, "unavailable", message, true);
    }

    /** Returns a copy with one more field. */
    public Problem with(String key, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(facts);
        more.put(key, value);
        return new Problem(status, type, message, retryIsSafe, more);
    }

    public Refused refused() {
        return new Refused(this);
    }

    /** Returns the response that reports this problem. */
    public Response response() {
        int end = message.indexOf(". ");
        Json.Fields fields = new Json.Fields()
                .put("type", URN + type)
                .put("title", end < 0 ? message : message.substring(0, end + 1))
                .put("status", status)
                .put("detail", message)
                .put("retryIsSafe", retryIsSafe);
        facts.forEach(fields::put);
        Response response = new Response(status, Response.PROBLEM, Json.bytes(fields.done()), Map.of());
        if (facts.get("allowed") instanceof String allowed) {
            return response.with("Allow", allowed);
        }
        return status == 503 || status == 429 ? response.with("Retry-After", "1") : response;
    }
}
