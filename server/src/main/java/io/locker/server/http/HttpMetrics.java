package io.locker.server.http;

import io.locker.server.engine.ServerStatus;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** The counters of the HTTP endpoint and the node's state, in the Prometheus text format. */
final class HttpMetrics {
    static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final Map<String, LongAdder> answers = new ConcurrentHashMap<>();
    private final LongAdder refused = new LongAdder();
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger streams = new AtomicInteger();

    AtomicInteger connections() {
        return connections;
    }

    AtomicInteger streams() {
        return streams;
    }

    /** Counts a connection that was closed because of the connection limit, and returns the new count. */
    long refused() {
        refused.increment();
        return refused.sum();
    }

    /** Counts a response. */
    void answered(String route, int status) {
        answers.computeIfAbsent(route + "\",status=\"" + status, key -> new LongAdder())
                .increment();
    }

    /** Returns all metrics, followed by the given additional ones. */
    String text(ServerStatus status, String more) {
        PrometheusText out = new PrometheusText();
        ServerStatus.Counts table = status.table();
        out.gauge(
                "locker_up",
                "1 unless the node has stopped after a failure",
                status.failure().isEmpty() ? 1 : 0);
        out.gauge("locker_serves", "1 if this node serves clients", status.serves() ? 1 : 0);
        out.gauge(
                "locker_raft_leader",
                "1 if this node is the leader",
                status.log().leads() ? 1 : 0);
        out.gauge(
                "locker_raft_term",
                "the latest Raft term that this node has seen",
                status.log().term());
        out.gauge(
                "locker_raft_applied_index",
                "the index of the last applied entry",
                status.log().applied());
        out.gauge(
                "locker_raft_members", "cluster members", status.log().members().size());
        out.gauge("locker_sessions", "open sessions", table.sessions());
        out.gauge("locker_locks", "locks that have a holder, a waiter or a value", table.locks());
        out.gauge("locker_lines", "client connections to the engine", table.lines());
        out.counter("locker_grants_number", "the counter from which the latest token was derived", table.grants());
        out.gauge("locker_http_connections", "open HTTP connections", connections.get());
        out.gauge("locker_http_streams", "open event streams", streams.get());
        out.counter("locker_http_connections_refused_total", "connections refused because of the limit", refused.sum());
        out.header("locker_http_requests_total", "counter", "requests that were answered");
        new ConcurrentSkipListMap<>(answers)
                .forEach((key, count) -> out.sample("locker_http_requests_total{route=\"" + key + "\"}", count.sum()));
        return out + more;
    }
}
