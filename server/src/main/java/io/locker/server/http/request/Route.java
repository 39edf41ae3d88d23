package io.locker.server.http.request;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A route of the HTTP API: a method and a path template. */
public enum Route {
    ACQUIRE("POST", "/v1/locks/{name}/acquire"),
    TAKE_TICKET("POST", "/v1/locks/{name}/ticket"),
    SHOW_TICKET("GET", "/v1/locks/{name}/ticket"),
    RENEW("POST", "/v1/locks/{name}/renew"),
    RELEASE("POST", "/v1/locks/{name}/release"),
    BREAK("POST", "/v1/locks/{name}/break"),
    WATCH_LOCK("GET", "/v1/locks/{name}/events"),
    SHOW_LOCK("GET", "/v1/locks/{name}"),
    LIST("GET", "/v1/locks"),
    OPEN_SESSION("POST", "/v1/sessions"),
    SHOW_SESSION("GET", "/v1/sessions/{session}"),
    CLOSE_SESSION("DELETE", "/v1/sessions/{session}"),
    RENEW_SESSION("POST", "/v1/sessions/{session}/renew"),
    WATCH_SESSION("GET", "/v1/sessions/{session}/events"),
    CLUSTER("GET", "/v1/cluster"),
    OPENAPI("GET", "/openapi.json"),
    METRICS("GET", "/metrics"),
    HEALTH("GET", "/healthz"),
    ALIVE("GET", "/livez"),
    READY("GET", "/readyz");

    /** The verbs that may follow a lock name as the last path segment. A verb that is the only segment is the name. */
    private static final Set<String> VERBS = Set.of("acquire", "ticket", "renew", "release", "break", "events");

    private final String method;
    private final String path;

    /** A matching route, and the lock name or session id in the path: still percent-encoded, and empty for none. */
    public record Found(Route route, String variable) {}

    Route(String method, String path) {
        this.method = method;
        this.path = path;
    }

    public String method() {
        return method;
    }

    public String path() {
        return path;
    }

    /**
     * Returns whether the node handles this route locally. Of these, only {@link #CLUSTER} authenticates the client.
     */
    public boolean isOfNode() {
        return this == OPENAPI
                || this == HEALTH
                || this == ALIVE
                || this == READY
                || this == METRICS
                || this == CLUSTER;
    }

    /** Returns whether this route is served without authentication. */
    public boolean isForAll() {
        return isOfNode() && this != CLUSTER;
    }

    /**
     * Returns the route that matches a request. A name may contain slashes; a last segment that is a verb is treated as
     * the verb, unless nothing precedes it. HEAD is accepted wherever GET is, because health checks use it.
     *
     * @param rawPath the path, with its escapes
     */
    public static Found find(String method, String rawPath) {
        String form = rawPath;
        String variable = "";
        for (String root : List.of("/v1/locks/", "/v1/sessions/")) {
            if (rawPath.startsWith(root) && rawPath.length() > root.length()) {
                variable = rawPath.substring(root.length());
                int slash = variable.lastIndexOf('/');
                String verb =
                        slash > 0 && VERBS.contains(variable.substring(slash + 1)) ? variable.substring(slash) : "";
                variable = variable.substring(0, variable.length() - verb.length());
                form = root + (root.equals("/v1/locks/") ? "{name}" : "{session}") + verb;
            }
        }
        List<Route> here = new ArrayList<>();
        for (Route route : values()) {
            if (route.path.equals(form)) {
                here.add(route);
            }
        }
        return new Found(choose(method, here), variable);
    }

    /** Returns the route that shows the same resource once instead of streaming it. */
    private Route withoutEvents() {
        return switch (this) {
            case WATCH_LOCK -> SHOW_LOCK;
            case WATCH_SESSION -> SHOW_SESSION;
            default -> this;
        };
    }

    private static Route choose(String method, List<Route> here) {
        if (here.isEmpty()) {
            throw Problem.of(404, "no-such-path", "No resource exists at this path. see=/openapi.json", false)
                    .refused();
        }
        boolean head = method.equals("HEAD");
        for (Route route : here) {
            if (route.method.equals(head ? "GET" : method)) {
                return head ? route.withoutEvents() : route;
            }
        }
        String allowed = here.stream()
                .map(route -> route.method.equals("GET") ? "GET, HEAD" : route.method)
                .collect(Collectors.joining(", "));
        throw Problem.of(
                        405,
                        "wrong-method",
                        "The method is not allowed for this path. allowed=\"" + allowed + "\"",
                        false)
                .with("allowed", allowed)
                .refused();
    }
}
