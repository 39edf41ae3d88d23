package io.locker.server.http;

import java.time.Duration;

/** The limits and timeouts of the HTTP endpoint. */
public record HttpLimits(Sizes sizes, Counts counts, Patience patience, Serving serving) {
    private static final HttpLimits DEFAULTS = new HttpLimits(
            new Sizes(8 << 10, 16 << 10, 64 << 10),
            new Counts(10_000, 8, 1_000),
            new Patience(Duration.ofSeconds(10), Duration.ofMinutes(2), Duration.ofSeconds(10), 256 << 10),
            // Some proxies give up before the longest wait, which is a safe error. With a lower limit, a script that
            // waits 30 s with "curl --fail" would get 202, and continue without the lock.
            new Serving(Duration.ofSeconds(10), Duration.ofSeconds(50), Duration.ofSeconds(5), Duration.ofMinutes(10)));

    /**
     * The size limits of a request.
     *
     * @param line the maximum size of the request line in bytes, which must allow for a long, percent-encoded name
     * @param headers the maximum total size of the headers in bytes
     * @param body the maximum size of the body in bytes
     */
    public record Sizes(int line, int headers, int body) {}

    /**
     * The limits on concurrent connections, requests and event streams.
     *
     * @param connections the maximum number of open connections; further ones may only ask for liveness or metrics
     * @param pipelined the maximum number of queued requests on one connection; reading pauses at this limit
     * @param streams the maximum number of open event streams
     */
    public record Counts(int connections, int pipelined, int streams) {}

    /**
     * The limits for slow or idle clients.
     *
     * @param request the maximum time from the first byte of a request to its last
     * @param idle the maximum time from a response to the first byte of the next request
     * @param write the maximum time for a client to read a response
     * @param unread the maximum size of unread events in bytes; a client that exceeds it is disconnected
     */
    public record Patience(Duration request, Duration idle, Duration write, int unread) {}

    /**
     * The server-side time limits.
     *
     * @param call how long the engine may take to respond
     * @param longestWait how long a request waits for a lock at most, so that proxies do not cut it off
     * @param grace how long a released hold is remembered, in case the client repeats the release
     * @param stream how long an event stream lasts before the client must open a new one
     */
    public record Serving(Duration call, Duration longestWait, Duration grace, Duration stream) {}

    public static HttpLimits defaults() {
        return DEFAULTS;
    }

    /**
     * Returns a copy with the given wait and idle timeouts, which must be compatible with those of any proxy.
     *
     * @param maxWait how long a request waits for a lock at most
     * @param idle how long an idle connection stays open
     */
    public HttpLimits withTimeouts(Duration maxWait, Duration idle) {
        return with(new Patience(patience.request(), idle, patience.write(), patience.unread()))
                .with(new Serving(serving.call(), maxWait, serving.grace(), serving.stream()));
    }

    /** Returns a copy with the given limits for slow or idle clients. */
    public HttpLimits with(Patience changed) {
        return new HttpLimits(sizes, counts, changed, serving);
    }

    /** Returns a copy with the given server-side time limits. */
    public HttpLimits with(Serving changed) {
        return new HttpLimits(sizes, counts, patience, changed);
    }
}
