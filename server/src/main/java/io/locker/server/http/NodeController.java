package io.locker.server.http;

import io.locker.internal.text.ResourceText;
import io.locker.server.engine.ServerStatus;
import io.locker.server.http.request.Json;
import io.locker.server.http.request.Response;
import io.locker.server.http.request.Route;
import io.locker.server.log.LogStatus;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests for the node's status. Reading the status may block briefly, so one read runs at a time, off the
 * network threads, and all concurrent requests share its result.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the exchange receives every outcome
final class NodeController {
    private static final String GRPC_PORT = "Locker-Grpc-Port";
    private static final String OPEN_API = "openapi.json";
    private static final long FRESH = TimeUnit.MILLISECONDS.toNanos(100);

    private final HttpEndpointContext node;
    private final Function<String, @Nullable String> urls;
    private final HttpMetrics metrics;
    private final Executor statusReader;
    private final byte[] openApi = ResourceText.read(OPEN_API, NodeController.class.getResourceAsStream(OPEN_API))
            .getBytes(StandardCharsets.UTF_8);
    private final AtomicReference<@Nullable StatusRead> latest = new AtomicReference<>();

    /** One read of the node's status: when it began, and its result. */
    private record StatusRead(long began, CompletableFuture<ServerStatus> shows) {}

    NodeController(
            HttpEndpointContext node,
            Function<String, @Nullable String> urls,
            HttpMetrics metrics,
            Executor statusReader) {
        this.node = node;
        this.urls = urls;
        this.metrics = metrics;
        this.statusReader = statusReader;
    }

    void answer(Exchange exchange, Route route) {
        if (route == Route.OPENAPI) {
            exchange.answer(new Response(200, Response.JSON, openApi, Map.of()));
            return;
        }
        Consumer<ServerStatus> next = status -> exchange.answer(
                switch (route) {
                    case CLUSTER -> Response.json(200, cluster(status));
                    case METRICS ->
                        new Response(
                                200,
                                HttpMetrics.TYPE,
                                Response.text(
                                                200,
                                                metrics.text(
                                                        status, node.metrics().get()))
                                        .body(),
                                Map.of());
                    case READY -> ready(status);
                    default -> alive(status);
                });
        readStatus().whenCompleteAsync(exchange.then(next), exchange.loop());
    }

    CompletableFuture<ServerStatus> readStatus() {
        long now = node.time().nanos();
        StatusRead present = latest.get();
        if (present != null && (!present.shows().isDone() || now - present.began() < FRESH)) {
            return present.shows();
        }
        StatusRead fresh = new StatusRead(now, new CompletableFuture<>());
        if (!latest.compareAndSet(present, fresh)) {
            return readStatus();
        }
        statusReader.execute(() -> {
            try {
                fresh.shows().complete(node.engine().status());
            } catch (RuntimeException e) {
                fresh.shows().completeExceptionally(e);
            }
        });
        return fresh.shows();
    }

    private Map<String, Object> cluster(ServerStatus status) {
        LogStatus log = status.log();
        Json.Fields table = new Json.Fields()
                .put("sessions", status.table().sessions())
                .put("locks", status.table().locks())
                .put("lines", status.table().lines())
                .put("grants", ProblemMapper.text(status.table().grants()));
        return new Json.Fields()
                .put("node", log.address())
                .put("clusterId", node.engine().clusterId().id())
                .put("serves", status.serves())
                .put("leader", log.leader().orElse(null))
                .put("leaderUrl", status.leader().map(urls).orElse(null))
                .put("term", ProblemMapper.text(log.term()))
                .put("applied", ProblemMapper.text(log.applied()))
                .put("members", log.members())
                .put("counts", table.done())
                .put("failure", status.failure().orElse(null))
                .done();
    }

    /**
     * Returns the liveness response. It needs no authentication, and names the gRPC port for clients that chose the
     * wrong one.
     */
    private Response alive(ServerStatus status) {
        if (status.failure().isPresent()) {
            return Response.text(
                    503, "The node has stopped. why=\"" + status.failure().get() + "\"\n");
        }
        Response ok = Response.text(200, "ok\n");
        return node.grpcPort() == 0 ? ok : ok.with(GRPC_PORT, Integer.toString(node.grpcPort()));
    }

    private static Response ready(ServerStatus status) {
        String cause = status.hasLeader() ? "it is not yet an up-to-date member." : "no leader is available.";
        return status.isReady()
                ? Response.text(200, "ok\n")
                : Response.text(
                        503,
                        "This node is not ready, because " + cause
                                + status.log()
                                        .waitsFor()
                                        .map(why -> " why=\"" + why + '"')
                                        .orElse("") + "\n");
    }
}
