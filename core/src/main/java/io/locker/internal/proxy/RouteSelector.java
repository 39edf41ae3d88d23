package io.locker.internal.proxy;

import io.locker.spi.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Sends each request on the route that has worked last, and on the other routes while repeating it is safe. A route
 * that opens no connection gets only its share of the time. This class is thread-safe.
 */
public final class RouteSelector {
    /** A request on one route. */
    public interface Call<T> {
        /** Sends the request, and returns the server's response. */
        T send() throws IOException;

        /** Ends the call if it is still connecting. Runs on the timer's thread, and must not block. */
        void abortIfConnecting();

        /** Returns whether the call has failed because of its route, and has changed nothing. */
        boolean mayTryAnotherRoute();
    }

    /** The failure of a request. Its message has fields that say what happened on each route. */
    public static final class RoutesFailedException extends IOException {
        private static final long serialVersionUID = 1L;

        private final IOException last;

        private RoutesFailedException(String fields, IOException last) {
            super(fields, last);
            this.last = last;
        }

        /** Returns the failure on the route that was tried last. */
        public IOException last() {
            return last;
        }
    }

    private final List<Route> routes;
    private final TimeSource time;
    private volatile int preferred;

    /** Creates a selector that prefers the first of the routes. */
    public RouteSelector(List<Route> routes, TimeSource time) {
        this.routes = List.copyOf(routes);
        this.time = time;
    }

    /** Returns the first response. The caller itself must end the last call when the timeout has passed. */
    public <T> T send(Duration timeout, Function<Route, Call<T>> calls) throws RoutesFailedException {
        long deadline = time.nanos() + timeout.toNanos();
        StringBuilder fields = new StringBuilder();
        int index = preferred;
        for (int left = routes.size(); ; left--) {
            Call<T> call = calls.apply(routes.get(index));
            long now = time.nanos();
            TimeSource.Timer turn =
                    left == 1 ? () -> {} : time.at(now + (deadline - now) / left, call::abortIfConnecting);
            try {
                T response = call.send();
                preferred = index;
                return response;
            } catch (IOException e) {
                fields.append(' ').append(routes.get(index)).append(" detail=").append(e);
                if (left == 1 || !call.mayTryAnotherRoute()) {
                    throw new RoutesFailedException(fields.substring(1), e);
                }
            } finally {
                turn.cancel();
            }
            index = (index + 1) % routes.size();
        }
    }

    /** Returns the route that the next request tries first. */
    public Route preferred() {
        return routes.get(preferred);
    }

    /** Lets the next request begin after a route on which a request has failed that could not go on to another. */
    public void avoid(Route failed) {
        preferred = (routes.indexOf(failed) + 1) % routes.size();
    }

    /** Returns the field that names the proxies in a message, after a space; empty if there is no proxy. */
    public String proxyField() {
        return routes.equals(List.of(Route.DIRECT))
                ? ""
                : routes.stream()
                        .map(route -> Objects.toString(route.proxy(), "none"))
                        .collect(Collectors.joining(",", " proxy=", ""));
    }
}
