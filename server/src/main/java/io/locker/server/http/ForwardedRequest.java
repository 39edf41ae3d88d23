package io.locker.server.http;

import io.locker.server.http.request.ApiRequestParser.Arrived;
import io.locker.server.http.request.Problem;
import io.locker.server.http.request.Response;
import io.locker.server.log.ClusterIdStatus;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A request that a follower sends on to the leader, until the response is relayed; on the thread of the client's
 * connection. The follower does what a client would do with the redirect, and never sends a request twice.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the client receives every outcome
final class ForwardedRequest implements LeaderLink.Listener {
    private static final long POLL_MILLIS = 500;
    private static final List<String> RELAYED = List.of(
            "Content-Length",
            "Allow",
            "Location",
            "Retry-After",
            "WWW-Authenticate",
            "Content-Security-Policy",
            "Cross-Origin-Resource-Policy");

    private final Client client;
    private final Original original;
    private final Response redirect;
    private final ClusterIdStatus cluster;
    private final String origin;
    private final String uri;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private @Nullable ScheduledFuture<?> watch;
    private @Nullable HttpResponse head;
    private @Nullable EventStream stream;
    private long silentMillis;
    private boolean sent;
    private boolean over;

    /** The client's original request, its sender, and whether it is safe to repeat. */
    record Original(Arrived arrived, Caller caller, boolean repeatable) {}

    /** The client's connection. */
    interface Client {
        /** Returns its link to the leader. */
        LeaderLink link();

        /** Sends the response. */
        void answer(Response response);

        /** Begins a stream of events in place of a response; throws {@link Problem.Refused} if there are too many. */
        EventStream stream();
    }

    /** Creates the request; {@code redirect} is the response that names the leader. */
    ForwardedRequest(Client client, Original original, Response redirect, ClusterIdStatus cluster) {
        this.cluster = cluster;
        this.client = client;
        this.original = original;
        this.redirect = redirect;
        String location = redirect.headers().getOrDefault("Location", "");
        int path = location.indexOf('/', location.indexOf("//") + 2);
        origin = location.substring(0, path);
        uri = location.substring(path);
    }

    /** Sends the request, and abandons it if the leader changes or is silent for longer than the limit. */
    void start(EventLoop loop, LeaderConnector connector, Duration limit) {
        watch = loop.scheduleWithFixedDelay(
                () -> {
                    silentMillis += POLL_MILLIS;
                    if (silentMillis > limit.toMillis()) {
                        giveUp("The leader did not respond in time.");
                        return;
                    }
                    connector
                            .isDeposed(origin)
                            .thenAcceptAsync(
                                    deposed -> {
                                        if (deposed) {
                                            giveUp("The leader has changed.");
                                        }
                                    },
                                    loop);
                },
                POLL_MILLIS,
                POLL_MILLIS,
                TimeUnit.MILLISECONDS);
        client.link().open(authority(), this);
    }

    private String authority() {
        return origin.substring(origin.indexOf("//") + 2);
    }

    @Override
    public void connected(Channel leader) {
        Arrived arrived = original.arrived();
        FullHttpRequest request;
        try {
            request = new DefaultFullHttpRequest(
                    HttpVersion.HTTP_1_1,
                    HttpMethod.valueOf(arrived.method()),
                    uri,
                    Unpooled.wrappedBuffer(arrived.body()));
            request.headers()
                    .set(HttpHeaderNames.HOST, authority())
                    .set(HttpHeaderNames.CONTENT_TYPE, arrived.contentType())
                    .setInt(HttpHeaderNames.CONTENT_LENGTH, arrived.body().length);
            original.caller().addTo(request.headers());
            ClusterIdHeader.set(request.headers(), cluster);
        } catch (CertificateException | IllegalArgumentException e) {
            abandon();
            client.answer(Problem.malformed("The request cannot be forwarded to the leader.")
                    .response());
            return;
        }
        sent = true;
        leader.writeAndFlush(request).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    @Override
    public void notConnected(Throwable why) {
        if (why instanceof LeaderConnector.HandshakeException) {
            abandon();
            client.answer(redirect);
        } else {
            giveUp(String.valueOf(why.getMessage()));
        }
    }

    @Override
    public void received(HttpObject part) {
        if (over) {
            return;
        }
        silentMillis = 0;
        if (part instanceof HttpResponse response) {
            head = response;
            if (response.headers().get(HttpHeaderNames.CONTENT_TYPE, "").startsWith("text/event-stream")) {
                beginStream();
            } else if (isFromOtherCluster(response)) {
                // A node with another id has refused the request; one without an id has executed it.
                sent = !response.headers().contains(ClusterIdHeader.NAME);
                giveUp("The leader's name leads to a node of another cluster.");
                return;
            }
        }
        if (part instanceof HttpContent content) {
            body.writeBytes(ByteBufUtil.getBytes(content.content()));
            if (stream != null) {
                relayEvents(stream, part instanceof LastHttpContent);
            } else if (part instanceof LastHttpContent && head != null) {
                relay(head);
            }
        }
    }

    private boolean isFromOtherCluster(HttpResponse response) {
        String id = response.headers().get(ClusterIdHeader.NAME, "");
        return id.isEmpty() ? cluster.leaderHasId() : cluster.isForeign(id);
    }

    private void beginStream() {
        try {
            stream = client.stream();
            stream.onOver(this::abandon);
        } catch (Problem.Refused e) {
            abandon();
            client.answer(e.problem().response());
        }
    }

    /** Relays only complete events, because the stream inserts its own comments between them. */
    private void relayEvents(EventStream events, boolean last) {
        String text = body.toString(StandardCharsets.UTF_8);
        if (text.endsWith("\n\n")) {
            body.reset();
            events.write(text);
        }
        if (last) {
            events.end();
        }
    }

    private void relay(HttpResponse response) {
        Map<String, String> headers = new HashMap<>();
        for (String name : RELAYED) {
            String value = response.headers().get(name);
            if (value != null) {
                headers.put(name, value);
            }
        }
        if (HttpUtil.isKeepAlive(response)) {
            stop();
            client.link().release();
        } else {
            abandon();
        }
        String type = response.headers().get(HttpHeaderNames.CONTENT_TYPE, Response.JSON);
        client.answer(new Response(response.status().code(), type, body.toByteArray(), headers));
    }

    @Override
    public void lost() {
        giveUp("The connection to the leader was lost.");
    }

    private void giveUp(String why) {
        if (over) {
            return;
        }
        abandon();
        String fields = " leader=" + origin + " why=\"" + why + '"';
        boolean reads = List.of("GET", "HEAD").contains(original.arrived().method());
        if (stream != null) {
            stream.tell("moved", Map.of("detail", why));
            stream.end();
        } else if (sent && !reads) {
            String message = "The leader may have received the request, but did not respond." + fields;
            client.answer(Problem.of(503, "outcome-unknown", message, original.repeatable())
                    .response());
        } else {
            client.answer(Problem.unavailable("This node cannot reach the leader." + fields)
                    .response());
        }
    }

    /** Ends the request without a response. */
    void abandon() {
        if (!over) {
            stop();
            client.link().close();
        }
    }

    private void stop() {
        over = true;
        if (watch != null) {
            watch.cancel(false);
        }
    }
}
