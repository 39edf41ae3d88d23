package io.locker.server.http;

import io.locker.server.access.NotAuthenticatedException;
import io.locker.server.http.request.ApiRequest;
import io.locker.server.http.request.ApiRequestParser;
import io.locker.server.http.request.ApiRequestParser.Arrived;
import io.locker.server.http.request.CrossSiteCheck;
import io.locker.server.http.request.Problem;
import io.locker.server.http.request.RequestTarget;
import io.locker.server.http.request.Response;
import io.locker.server.http.request.Route;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One connection: its requests are answered one after the other, in the order in which they came.
 *
 * <p>Each response, except a stream, shows the longest wait and the idle timeout in seconds, as in
 * {@code Locker-Max-Wait: 50} and {@code Keep-Alive: timeout=120}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write shows as a failed connection
final class HttpConnection extends SimpleChannelInboundHandler<FullHttpRequest> {
    private final HttpConnectionContext endpoint;
    private final RequestTimeoutHandler watch;
    private final ArrayDeque<FullHttpRequest> waiting = new ArrayDeque<>();
    private final RequestForwarder forwarder;
    private @Nullable Exchange current;
    private boolean ends;

    /** The components that all connections share. */
    interface HttpConnectionContext {
        /** Returns the router that handles requests. */
        RequestRouter front();

        /** Returns the request parser. */
        ApiRequestParser reader();

        /** Returns the endpoint's settings. */
        HttpSettings settings();

        /** Returns the metrics. */
        HttpMetrics metrics();

        /** Returns the connector to the leader. */
        LeaderConnector leader();
    }

    HttpConnection(HttpConnectionContext endpoint, Channel channel) {
        this.endpoint = endpoint;
        forwarder = new RequestForwarder(
                endpoint.leader(),
                channel.eventLoop(),
                endpoint.settings().limits().serving(),
                () -> stream(channel));
        watch = new RequestTimeoutHandler(endpoint.settings().limits().patience(), this::slow);
    }

    private @Nullable ChannelHandlerContext context;

    /** Returns the timeout handler, which must come first in the pipeline. */
    RequestTimeoutHandler watch() {
        return watch;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext here, FullHttpRequest request) {
        if (ends) {
            return;
        }
        waiting.add(request.retain());
        watch.arrived();
        if (waiting.size() >= endpoint.settings().limits().counts().pipelined()) {
            here.channel().config().setAutoRead(false);
        }
        next(here);
    }

    private void next(ChannelHandlerContext here) {
        while (current == null && !ends && here.channel().isActive()) {
            FullHttpRequest request = waiting.poll();
            if (request == null) {
                watch.expect(here);
                return;
            }
            here.channel().config().setAutoRead(true);
            try {
                begin(here, request);
            } finally {
                request.release();
            }
        }
    }

    private void begin(ChannelHandlerContext here, FullHttpRequest request) {
        RequestTarget target;
        try {
            target = target(request, endpoint.settings().limits().sizes());
            endpoint.leader().clusterId().check(request.headers(), here.channel());
        } catch (Problem.Refused e) {
            write(here, e.problem().response(), "none", false);
            return;
        }
        boolean keep = HttpUtil.isKeepAlive(request);
        Responder responder = new Responder(here, keep);
        Exchange exchange = new Exchange(
                here.channel().eventLoop(),
                target.uri(),
                endpoint.settings().peers().urls(),
                responder);
        current = exchange;
        try {
            Caller caller = new Caller(
                    here.channel(), request.headers(), endpoint.settings().tls());
            Arrived arrived = arrived(request, target, caller);
            Optional<UiController> page = endpoint.front().pageAt(arrived.path());
            if (page.isPresent()) {
                responder.route = "ui";
                responder.request = new ForwardedRequest.Original(arrived, caller, false);
                CrossSiteCheck.RequestSource from = from(request, target);
                CrossSiteCheck.check(
                        UiController.isForData(arrived.path()) ? from : from.hostsOnly(),
                        endpoint.settings().names());
                page.get().answer(exchange, arrived, caller.credentials());
                return;
            }
            Route.Found found = Route.find(arrived.method(), arrived.path());
            responder.route = found.route().name().toLowerCase(Locale.ROOT);
            if (!found.route().isForAll()) {
                CrossSiteCheck.check(from(request, target), endpoint.settings().names());
            }
            Supplier<ApiRequest> read = () -> {
                ApiRequest wanted = endpoint.reader().read(found, arrived);
                responder.request = new ForwardedRequest.Original(arrived, caller, isRepeatable(wanted));
                responder.acquires = wanted instanceof ApiRequest.Acquire;
                return wanted;
            };
            endpoint.front().answer(exchange, found.route(), read, caller.credentials(), () -> stream(here.channel()));
        } catch (Problem.Refused | NotAuthenticatedException e) {
            exchange.fail(e);
        }
    }

    /** A second break could hit the next holder, and a second acquire without an id would be another claim. */
    private static boolean isRepeatable(ApiRequest wanted) {
        return switch (wanted) {
            case ApiRequest.Break _ -> false;
            case ApiRequest.Acquire acquire -> !acquire.minted();
            case ApiRequest.Await _,
                    ApiRequest.Renew _,
                    ApiRequest.Release _,
                    ApiRequest.Show _,
                    ApiRequest.ListLocks _,
                    ApiRequest.OpenSession _,
                    ApiRequest.SessionRequest _,
                    ApiRequest.NodeRequest _ -> true;
        };
    }

    /** Writes the response to one request, or the leader's if this node's own is a redirect. */
    private final class Responder implements Consumer<Response> {
        private final ChannelHandlerContext here;
        private final boolean keep;
        private String route = "none";
        private boolean acquires;
        private ForwardedRequest.@Nullable Original request;

        Responder(ChannelHandlerContext here, boolean keep) {
            this.here = here;
            this.keep = keep;
        }

        @Override
        public void accept(Response response) {
            Exchange exchange = current;
            if (acquires && exchange != null && request != null && forwarder.follows(response, request.caller())) {
                // After a stall, the client may be gone, and the leader would grant a lock that nobody releases.
                exchange.afterNextPoll(Duration.ZERO, () -> respond(response));
            } else {
                respond(response);
            }
        }

        private void respond(Response response) {
            if (request != null && forwarder.follows(response, request.caller())) {
                forwarder.forward(request, response, relayed -> write(here, relayed, route, keep));
            } else {
                write(here, response, route, keep);
            }
        }
    }

    /** Returns the target of a request; throws {@link Problem.Refused} if it is not valid HTTP, or too large. */
    static RequestTarget target(FullHttpRequest request, HttpLimits.Sizes sizes) {
        if (request.decoderResult().isFailure()) {
            throw broken(request.decoderResult().cause(), sizes).refused();
        }
        boolean needsHost = !request.protocolVersion().equals(HttpVersion.HTTP_1_0);
        return RequestTarget.parse(request.uri(), request.headers().getAll(HttpHeaderNames.HOST), needsHost);
    }

    private static Problem broken(@Nullable Throwable cause, HttpLimits.Sizes sizes) {
        if (cause instanceof BoundedBodyAggregator.TooLargeException) {
            return Problem.of(413, "body-too-large", "The body is too large. limitBytes=" + sizes.body(), false);
        }
        if (cause instanceof TooLongHttpLineException) {
            return Problem.of(414, "path-too-long", "The path is too long. limitBytes=" + sizes.line(), false);
        }
        if (cause instanceof TooLongHttpHeaderException) {
            return Problem.of(
                    431, "headers-too-large", "The headers are too large. limitBytes=" + sizes.headers(), false);
        }
        return Problem.malformed("The request is not valid HTTP.");
    }

    private static Arrived arrived(FullHttpRequest request, RequestTarget target, Caller caller) {
        String type = request.headers().get(HttpHeaderNames.CONTENT_TYPE, "");
        return new Arrived(
                request.method().name(), target.uri(), type, ByteBufUtil.getBytes(request.content()), caller.address());
    }

    private static CrossSiteCheck.RequestSource from(FullHttpRequest request, RequestTarget target) {
        HttpHeaders headers = request.headers();
        return new CrossSiteCheck.RequestSource(
                target.host().stream().toList(), headers.get("Sec-Fetch-Site"), headers.get(HttpHeaderNames.ORIGIN));
    }

    private EventStream stream(Channel channel) {
        HttpMetrics metrics = endpoint.metrics();
        HttpLimits limits = endpoint.settings().limits();
        if (metrics.streams().incrementAndGet() > limits.counts().streams()) {
            metrics.streams().decrementAndGet();
            throw Problem.of(
                            429,
                            "limit-reached",
                            "Too many event streams are open. limit="
                                    + limits.counts().streams(),
                            true)
                    .refused();
        }
        EventStream stream = new EventStream(channel);
        stream.onOver(() -> metrics.streams().decrementAndGet());
        stream.begin(limits.serving().stream());
        ends = true;
        return stream;
    }

    private void write(ChannelHandlerContext here, Response response, String route, boolean keep) {
        endpoint.metrics().answered(route, response.status());
        FullHttpResponse out = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(response.status()),
                Unpooled.wrappedBuffer(response.body()));
        out.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, response.type())
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set("X-Content-Type-Options", "nosniff")
                .setInt(HttpHeaderNames.CONTENT_LENGTH, response.body().length);
        response.headers().forEach((name, value) -> out.headers().set(name, value));
        HttpLimits limits = endpoint.settings().limits();
        out.headers().set("Locker-Max-Wait", limits.serving().longestWait().toSeconds());
        ClusterIdHeader.set(out.headers(), endpoint.leader().clusterId().status());
        ends = ends || !keep;
        if (ends) {
            out.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        } else {
            out.headers()
                    .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.KEEP_ALIVE)
                    .set("Keep-Alive", "timeout=" + limits.patience().idle().toSeconds());
        }
        ChannelFuture written = here.writeAndFlush(out);
        written.addListener(done -> {
            current = null;
            next(here);
        });
        if (ends) {
            written.addListener(ChannelFutureListener.CLOSE);
        }
    }

    /** Called when a partly received request has timed out. */
    private void slow() {
        ChannelHandlerContext here = context;
        if (here != null && !ends && current == null) {
            long limit = endpoint.settings().limits().patience().request().toMillis();
            Problem slow =
                    Problem.of(408, "too-slow", "The request did not arrive in time. limitMillis=" + limit, true);
            write(here, slow.response(), "none", false);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext here) {
        Exchange present = current;
        current = null;
        ends = true;
        for (FullHttpRequest left = waiting.poll(); left != null; left = waiting.poll()) {
            left.release();
        }
        forwarder.close();
        if (present != null) {
            present.leave();
        }
        here.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext here, Throwable cause) {
        if (cause instanceof Error) {
            ProblemMapper.report(cause); // the failure affects more than this connection
        }
        here.close();
    }
}
