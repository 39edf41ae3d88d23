package io.locker.server.http.request;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.server.http.request.ApiRequest.ClaimDetails;
import io.locker.server.http.request.ApiRequest.RequestNumber;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/** A validating parser of API requests. Uses no I/O and no clock. */
public final class ApiRequestParser {
    static final Duration DEFAULT_LEASE = Duration.ofSeconds(30);
    static final int MOST_NAMES = 1_000;

    /** Request numbers are doubled before they reach the engine, and must stay positive. */
    private static final long GREATEST_NUMBER = 1L << 61;

    private static final Duration SHORTEST_LEASE = Duration.ofMillis(100);
    private static final Duration LONGEST_LEASE = Duration.ofHours(24);
    private static final Duration LONGEST_WAIT = Duration.ofHours(24);
    private static final int LONGEST_TEXT = 1_024;

    private final Supplier<String> idGenerator;

    /** Creates a parser with a generator of unique ids, for requests that have none. */
    public ApiRequestParser(Supplier<String> idGenerator) {
        this.idGenerator = idGenerator;
    }

    /**
     * An HTTP request as it was received.
     *
     * @param uri path and query, with their escapes
     * @param contentType the type of the body; empty if none is given
     * @param sender the client's address, for display
     */
    @SuppressWarnings("ArrayRecordComponent") // requests are never compared
    public record Arrived(String method, String uri, String contentType, byte[] body, String sender) {
        public String path() {
            int query = uri.indexOf('?');
            return query < 0 ? uri : uri.substring(0, query);
        }

        public String query() {
            int query = uri.indexOf('?');
            return query < 0 ? "" : uri.substring(query + 1);
        }
    }

    /**
     * Parses a request.
     *
     * @throws Problem.Refused if the request is invalid
     */
    public ApiRequest read(Route.Found route, Arrived arrived) {
        return switch (route.route()) {
            case ACQUIRE, TAKE_TICKET -> acquire(route, arrived);
            case SHOW_TICKET -> await(route, query(arrived, "session", "claim", "wait"));
            case RENEW -> renew(route, body(arrived, "session", "claim"));
            case RELEASE -> release(route, body(arrived, "session", "claim", "request"));
            case BREAK -> breakHolds(route, arrived);
            case SHOW_LOCK, WATCH_LOCK -> {
                query(arrived);
                yield new ApiRequest.Show(name(route), route.route() == Route.WATCH_LOCK);
            }
            case LIST -> list(query(arrived, "prefix", "after", "limit"));
            case OPEN_SESSION -> openSession(arrived);
            case SHOW_SESSION, CLOSE_SESSION, RENEW_SESSION, WATCH_SESSION -> {
                query(arrived);
                body(arrived);
                yield new ApiRequest.SessionRequest(
                        route.route(), HttpSessionId.parse(StrictUrlDecoder.part(route.variable())));
            }
            case CLUSTER, OPENAPI, METRICS, HEALTH, ALIVE, READY -> {
                query(arrived);
                yield new ApiRequest.NodeRequest(route.route());
            }
        };
    }

    private static LockName name(Route.Found route) {
        try {
            return new LockName(StrictUrlDecoder.part(route.variable()));
        } catch (IllegalArgumentException e) {
            throw Problem.malformed(String.valueOf(e.getMessage())).refused();
        }
    }

    private static RequestFields query(Arrived arrived, String... known) {
        return new RequestFields(StrictUrlDecoder.query(arrived.query()), Set.of(known));
    }

    private static RequestFields body(Arrived arrived, String... known) {
        if (arrived.body().length == 0) {
            return new RequestFields(Map.of(), Set.of(known));
        }
        String type = arrived.contentType();
        int end = type.indexOf(';');
        if (!(end < 0 ? type : type.substring(0, end)).strip().equalsIgnoreCase(Response.JSON)) {
            throw Problem.of(
                            415,
                            "not-json",
                            "The body must be JSON, sent with Content-Type: application/json. With curl, use --json.",
                            false)
                    .refused();
        }
        return new RequestFields(Json.read(StrictUrlDecoder.utf8(arrived.body(), "body")), Set.of(known));
    }

    private ApiRequest acquire(Route.Found route, Arrived arrived) {
        boolean ticket = route.route() == Route.TAKE_TICKET;
        RequestFields query = query(arrived, "requestId");
        RequestFields body = body(
                arrived,
                "session",
                "request",
                "requestId",
                "mode",
                "permits",
                "limit",
                "wait",
                "ttl",
                "purpose",
                "holder");
        if (ticket && body.has("wait")) {
            throw Problem.malformed("A request for a ticket cannot wait; poll the ticket with GET. field=wait")
                    .refused();
        }
        Duration wait = body.duration("wait", Duration.ZERO, LONGEST_WAIT, Duration.ZERO);
        ClaimOrigin origin = new ClaimOrigin(holder(body, arrived), cut("purpose", body.text("purpose", "")), "");
        ClaimDetails how = new ClaimDetails(demand(body), origin, wait, ticket);
        if (body.has("session")) {
            return new ApiRequest.Acquire(name(route), numbered(body), false, how);
        }
        if (body.has("request")) {
            throw Problem.malformed("A request number requires a session. field=request")
                    .refused();
        }
        RequestFields from = body.has("requestId") ? body : query;
        Duration lease = body.duration("ttl", SHORTEST_LEASE, LONGEST_LEASE, DEFAULT_LEASE);
        HttpSessionId session = HttpSessionId.of(true, lease, requestId(from, "requestId"));
        return new ApiRequest.Acquire(name(route), new RequestNumber(session, 1), !from.has("requestId"), how);
    }

    /** Parses the session and the request number, for a session that was opened explicitly. */
    private static RequestNumber numbered(RequestFields body) {
        HttpSessionId session = HttpSessionId.parse(body.requiredText("session"));
        if (session.ofOneHold()) {
            throw Problem.malformed("A single-hold session cannot be used for another hold. field=session")
                    .refused();
        }
        if (body.has("ttl") || body.has("requestId")) {
            throw Problem.malformed("The fields ttl and requestId apply"
                            + " only to holds without a session; a session has its own lease and request" + " numbers.")
                    .refused();
        }
        long number = body.longNumber("request", GREATEST_NUMBER)
                .orElseThrow(
                        () -> Problem.malformed("A request in a session must have an increasing number. field=request")
                                .refused());
        return new RequestNumber(session, number);
    }

    private String requestId(RequestFields given, String key) {
        if (!given.has(key)) {
            return idGenerator.get();
        }
        String id = given.requiredText(key);
        if (!HttpSessionId.isWord(id)) {
            throw Problem.malformed("The value must be 1 to 64 characters from the set [A-Za-z0-9._~-]. field=" + key)
                    .refused();
        }
        return id;
    }

    private static String holder(RequestFields body, Arrived arrived) {
        return cut("holder", body.text("holder", "http " + arrived.sender()));
    }

    private static String cut(String key, String text) {
        if (text.length() > LONGEST_TEXT) {
            throw Problem.malformed("The value is too long. field=" + key + " limit=" + LONGEST_TEXT)
                    .refused();
        }
        return text;
    }

    private static Demand demand(RequestFields body) {
        int permits = body.number("permits", 1, Integer.MAX_VALUE, 1);
        int limit = body.number("limit", 1, Integer.MAX_VALUE, 0);
        String mode = body.text("mode", "");
        if (limit == 0 && !body.has("permits")) {
            return switch (mode) {
                case "", "exclusive" -> Demand.exclusive();
                case "shared" -> Demand.of(LockMode.SHARED);
                case "update" -> Demand.of(LockMode.UPDATE);
                default ->
                    throw Problem.malformed("The mode must be exclusive, shared or update. field=mode")
                            .refused();
            };
        }
        if (limit == 0 || !mode.isEmpty()) {
            throw Problem.malformed("A request for permits must specify a limit and must not specify a mode.")
                    .refused();
        }
        if (permits > limit) {
            throw Problem.malformed("Permits must be between 1 and the limit. permits=" + permits + " limit=" + limit)
                    .refused();
        }
        return Demand.permits(permits, limit);
    }

    private static ApiRequest await(Route.Found route, RequestFields given) {
        Duration wait = given.duration("wait", Duration.ZERO, LONGEST_WAIT, Duration.ZERO);
        HttpSessionId session = HttpSessionId.parse(given.requiredText("session"));
        return new ApiRequest.Await(name(route), session, claim(session, given), wait);
    }

    private static ApiRequest renew(Route.Found route, RequestFields given) {
        HttpSessionId session = HttpSessionId.parse(given.requiredText("session"));
        return new ApiRequest.Renew(name(route), session, claim(session, given));
    }

    private static ApiRequest release(Route.Found route, RequestFields given) {
        HttpSessionId session = HttpSessionId.parse(given.requiredText("session"));
        long claim = claim(session, given);
        OptionalLong number = given.longNumber("request", GREATEST_NUMBER);
        if (session.ofOneHold()) {
            return new ApiRequest.Release(name(route), new RequestNumber(session, 2), claim);
        }
        return new ApiRequest.Release(
                name(route),
                new RequestNumber(
                        session,
                        number.orElseThrow(() -> Problem.malformed(
                                        "A request in a session must have an increasing number. field=request")
                                .refused())),
                claim);
    }

    /** Parses the claim number, which is optional for a single-hold session because that has only one claim. */
    private static long claim(HttpSessionId session, RequestFields given) {
        OptionalLong claim = given.longNumber("claim", GREATEST_NUMBER);
        if (claim.isEmpty() && !session.ofOneHold()) {
            throw Problem.malformed("This field is required. field=claim").refused();
        }
        return claim.orElse(1);
    }

    private static ApiRequest breakHolds(Route.Found route, Arrived arrived) {
        RequestFields body = body(arrived, "reason", "token", "by");
        query(arrived);
        String reason = cut("reason", body.requiredText("reason"));
        String by = cut("by", body.text("by", "http " + arrived.sender()));
        return new ApiRequest.Break(name(route), by, reason, body.longNumber("token", Long.MAX_VALUE));
    }

    private static ApiRequest list(RequestFields given) {
        int limit = given.number("limit", 1, MOST_NAMES, 100);
        return new ApiRequest.ListLocks(given.text("prefix", ""), given.text("after", ""), limit);
    }

    private ApiRequest openSession(Arrived arrived) {
        query(arrived);
        RequestFields body = body(arrived, "requestId", "ttl", "holder");
        Duration lease = body.duration("ttl", SHORTEST_LEASE, LONGEST_LEASE, DEFAULT_LEASE);
        HttpSessionId session = HttpSessionId.of(false, lease, requestId(body, "requestId"));
        return new ApiRequest.OpenSession(session, holder(body, arrived));
    }
}
