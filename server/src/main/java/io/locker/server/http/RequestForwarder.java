package io.locker.server.http;

import io.locker.server.http.request.Problem;
import io.locker.server.http.request.Response;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows the redirects of one client's connection in the client's place, on that connection's thread.
 *
 * <p>A follower forwards because most clients drop {@code Authorization} on a redirect.
 *
 * <p>Forwarded requests also count against the leader's limits.
 */
final class RequestForwarder {
    private static final int REDIRECT = 307;

    /** The leader may change in transit, but nodes that redirect to each other must not forward a request forever. */
    private static final int MAX_HOPS = 3;

    private final LeaderConnector connector;
    private final EventLoop loop;
    private final Duration silenceLimit;
    private final Supplier<EventStream> streams;
    private final LeaderLink link;
    private @Nullable ForwardedRequest current;
    private boolean closed;

    RequestForwarder(
            LeaderConnector connector, EventLoop loop, HttpLimits.Serving limits, Supplier<EventStream> streams) {
        this.connector = connector;
        this.loop = loop;
        this.streams = streams;
        silenceLimit = limits.longestWait().plus(limits.call().multipliedBy(2));
        link = new LeaderLink(connector, loop);
    }

    /** Returns whether this node's own response to a caller is a redirect that it can follow. */
    boolean follows(Response response, Caller caller) {
        return isRedirect(response) && !closed && !caller.isForwarded() && connector.canForward();
    }

    private static boolean isRedirect(Response response) {
        return response.status() == REDIRECT
                && response.headers().getOrDefault("Location", "").matches("(?s)https?://[^/]+:\\d+/.*");
    }

    /** Sends the request where the redirect says, and hands the final response to {@code out}. */
    void forward(ForwardedRequest.Original request, Response redirect, Consumer<Response> out) {
        new Hop(request, redirect, out, 1).start();
    }

    private final class Hop implements ForwardedRequest.Client {
        private final ForwardedRequest.Original request;
        private final Response redirect;
        private final Consumer<Response> out;
        private final int number;

        Hop(ForwardedRequest.Original request, Response redirect, Consumer<Response> out, int number) {
            this.request = request;
            this.redirect = redirect;
            this.out = out;
            this.number = number;
        }

        void start() {
            ForwardedRequest forwarded = new ForwardedRequest(
                    this, request, redirect, connector.clusterId().status());
            current = forwarded;
            forwarded.start(loop, connector, silenceLimit);
        }

        @Override
        public LeaderLink link() {
            return link;
        }

        @Override
        public void answer(Response response) {
            current = null;
            if (!isRedirect(response) || response.equals(redirect)) {
                out.accept(response);
            } else if (number < MAX_HOPS) {
                new Hop(request, response, out, number + 1).start();
            } else {
                out.accept(Problem.unavailable("The nodes do not agree on a leader.")
                        .response());
            }
        }

        @Override
        public EventStream stream() {
            return streams.get();
        }
    }

    /** Called when the client has disconnected. */
    void close() {
        closed = true;
        if (current != null) {
            current.abandon();
        }
        link.close();
    }
}
