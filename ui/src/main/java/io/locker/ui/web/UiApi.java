package io.locker.ui.web;

import io.locker.api.BackendUnavailableException;
import io.locker.api.CommittedDespiteLossException;
import io.locker.api.DeadlockException;
import io.locker.api.FencingToken;
import io.locker.api.LimitReachedException;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.ui.model.Blocker;
import io.locker.ui.model.ClusterMonitor;
import io.locker.ui.model.Event;
import io.locker.ui.model.Grants;
import io.locker.ui.model.Monitor;
import io.locker.ui.model.ObservedLock;
import io.locker.ui.model.Overview;
import io.locker.ui.model.PrefixGroup;
import io.locker.ui.model.Search;
import io.locker.ui.model.View;
import io.locker.ui.model.WaitGraph;
import io.locker.ui.text.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The JSON routes of the page. The transport checks the origin and the login. Only a break blocks. Thread-safe. */
public final class UiApi {
    private static final Set<String> READS = Set.of(
            "status", "locks", "lock", "blocking", "clients", "elections", "shards", "jobs", "timeline", "nodes");
    private static final int DEFAULT_ITEMS = 50;
    private static final int MAX_ITEMS = 500;
    private static final int CLAIMS_IN_LIST = 3;
    private static final int MAX_REASON = 200;

    private final Monitor monitor;
    private final @Nullable ClusterMonitor cluster;

    /** Tells this monitor from others that answer the same page, or is null if there are no others. */
    private final @Nullable String observer;

    /** Creates the routes. The cluster is null unless the backend is the lock server. */
    public UiApi(Monitor monitor, @Nullable ClusterMonitor cluster) {
        this(monitor, cluster, null);
    }

    private UiApi(Monitor monitor, @Nullable ClusterMonitor cluster, @Nullable String observer) {
        this.monitor = monitor;
        this.cluster = cluster;
        this.observer = observer;
    }

    /**
     * Creates the routes of a node of the lock server. The node that answers a page changes with the leader, so the
     * page remembers what each one has told it.
     */
    public static UiApi ofNode(Monitor monitor, ClusterMonitor cluster) {
        return new UiApi(monitor, cluster, UUID.randomUUID().toString());
    }

    /** Returns the response to an {@linkplain UiRequest#isForApi() API request}. */
    public UiResponse answer(UiRequest request, Viewer viewer) {
        String route = request.path().substring("api/".length());
        try {
            if (route.equals("break")) {
                requireMethod(request, "POST");
                return breakHolds(request, viewer);
            }
            if (!READS.contains(route)) {
                return UiResponse.error(404, "not-found", "There is no such route. path=" + request.path());
            }
            requireMethod(request, "GET");
            return UiResponse.json(200, read(route, new Parameters(request.query()), viewer));
        } catch (RefusedException e) {
            return e.response();
        }
    }

    private static void requireMethod(UiRequest request, String method) {
        if (!request.method().equals(method)) {
            throw new RefusedException(
                    405, "bad-method", "This path requires a different HTTP method. method=" + method);
        }
    }

    private JsonObject read(String route, Parameters query, Viewer viewer) {
        if (route.equals("lock")) {
            watch(query.lockName(), viewer);
        }
        View view = monitor.look(viewer.restriction().orElse(null));
        Overview all = view.overview();
        ViewJson json = new ViewJson(view);
        Search search = new Search(query.text("q"));
        Optional<ClusterMonitor.Nodes> nodes = Optional.ofNullable(cluster).flatMap(ClusterMonitor::look);
        JsonObject status = json.status(viewer, cluster != null, nodes)
                .put("keepsObserving", monitor.keepsObserving())
                .put("observer", observer);
        Listing out = new Listing(new JsonObject().put("status", status), query);
        return switch (route) {
            case "locks" -> locks(out, view, viewer);
            case "lock" -> oneLock(out.response(), view, query.lockName(), viewer);
            case "blocking" -> blocking(out.response(), all, json);
            case "clients" -> out.page(all.clients(), one -> search.matches(one, view), Columns.CLIENTS, json::client);
            case "elections" ->
                out.page(all.elections(), one -> search.matchesElection(one, view), Columns.none(), json::election);
            case "shards" -> out.page(all.shardGroups(), search::matches, Columns.none(), ViewJson::shardGroup);
            case "jobs" -> out.page(all.jobs(), job -> search.matches(job, view), Columns.JOBS, json::job);
            case "timeline" -> out.page(eventsAfter(view, query), search::matches, Columns.none(), json::event);
            case "nodes" -> nodes(out.response(), view, viewer);
            default -> out.response();
        };
    }

    /** A page that remembers the timeline asks only for the events after the last one that it has. */
    private static List<Event> eventsAfter(View view, Parameters query) {
        String after = query.text("after");
        if (!after.matches("[0-9]{0,18}")) {
            throw RefusedException.badRequest("The parameter must be the id of an event. after=" + after);
        }
        long id = after.isEmpty() ? 0 : Long.parseLong(after);
        return view.events().stream().filter(event -> event.when().id() > id).toList();
    }

    /** The history counts the waiters of all locks, so a viewer with limited rights does not get it. */
    private JsonObject locks(Listing out, View view, Viewer viewer) {
        ViewJson json = new ViewJson(view);
        String prefix = out.query().text("prefix");
        String heldBy = out.query().text("heldBy");
        String awaitedBy = out.query().text("awaitedBy");
        Search search = new Search(out.query().text("q"));
        Predicate<ObservedLock> filter = only(out.query().text("only"))
                .and(lock -> lock.name().value().startsWith(prefix))
                .and(lock -> heldBy.isEmpty() || lock.isHeldBy(heldBy))
                .and(lock -> awaitedBy.isEmpty() || lock.isAwaitedBy(awaitedBy))
                .and(lock -> search.matches(lock, view));
        boolean grouped = out.query().number("group", 0, 1, 0) == 1;
        out.response()
                .put("grouped", grouped)
                .put("heldBy", heldBy)
                .put("awaitedBy", awaitedBy)
                .put("orderKnown", view.overview().isOrderOfWaitsKnown())
                .put("history", viewer.restriction().isPresent() ? null : ViewJson.history(monitor.waiterHistory()));
        if (!grouped) {
            return out.page(view.overview().locks(), filter, Columns.LOCKS, lock -> json.lock(lock, CLAIMS_IN_LIST));
        }
        List<ObservedLock> matches =
                view.overview().locks().stream().filter(filter).toList();
        return out.page(PrefixGroup.of(matches, prefix), group -> true, Columns.GROUPS, json::group);
    }

    /** The page of a follower that does not know {@code blockers} shows {@code total} and {@code edges}. */
    private static JsonObject blocking(JsonObject response, Overview all, ViewJson json) {
        WaitGraph graph = all.graph();
        List<Blocker> blockers = all.blockers();
        List<Blocker> worst = blockers.subList(0, Math.min(DEFAULT_ITEMS, blockers.size()));
        return response.put("total", graph.edges().size())
                .put(
                        "edges",
                        graph.edges().stream().limit(MAX_ITEMS).map(json::edge).toList())
                .put("blockerCount", blockers.size())
                .put(
                        "blockers",
                        worst.stream()
                                .map(blocker -> json.blocker(blocker, MAX_ITEMS / worst.size()))
                                .toList())
                .put("cycles", graph.cycles().stream().map(json::cycle).toList())
                .put(
                        "selfWaits",
                        graph.selfWaits().stream()
                                .limit(DEFAULT_ITEMS)
                                .map(ViewJson::selfWait)
                                .toList());
    }

    /** A response under construction, and the query that selects a page of a list. */
    private record Listing(JsonObject response, Parameters query) {
        <T> JsonObject page(List<T> items, Predicate<T> filter, Columns<T> columns, Function<T, JsonObject> format) {
            int offset = query.number("offset", 0, Integer.MAX_VALUE, 0);
            int limit = query.number("limit", 1, MAX_ITEMS, DEFAULT_ITEMS);
            List<T> matches = columns.sort(items.stream().filter(filter).toList(), query.text("sort"));
            return response.put("total", matches.size())
                    .put("offset", offset)
                    .put(
                            "items",
                            matches.stream()
                                    .skip(offset)
                                    .limit(limit)
                                    .map(format)
                                    .toList());
        }
    }

    private static Predicate<ObservedLock> only(String filter) {
        return switch (filter) {
            case "" -> lock -> true;
            case "contended" -> ObservedLock::isContended;
            case "dead" -> lock -> lock.deadHolders() > 0;
            default -> throw RefusedException.badRequest("The filter must be contended or dead. only=" + filter);
        };
    }

    private void watch(LockName name, Viewer viewer) {
        if (viewer.restriction().filter(visible -> !visible.test(name)).isPresent()) {
            throw new RefusedException(403, "forbidden", "The user may not inspect this lock. name=" + name);
        }
        monitor.watch(name);
    }

    private static JsonObject oneLock(JsonObject response, View view, LockName name, Viewer viewer) {
        ViewJson json = new ViewJson(view);
        Optional<ObservedLock> lock = view.overview().lock(name);
        Stream<JsonObject> job = view.overview().jobs().stream()
                .filter(one -> one.history().job().equals(name))
                .map(json::job);
        Stream<JsonObject> events = view.events().stream()
                .filter(event ->
                        event.subject() != null && event.subject().lock().equals(name))
                .map(json::event);
        return response.put("known", lock.isPresent())
                .put("lock", lock.map(known -> json.lock(known, MAX_ITEMS)))
                .put("grants", lock.map(Grants::of).map(Grants::digest))
                .put("mayBreak", viewer.breaking() == Viewer.Breaking.ON && viewer.mayBreak(name))
                .put("job", job.findFirst())
                .put(
                        "election",
                        lock.filter(known -> known.kind() == ObservedLock.Kind.ELECTION)
                                .map(json::election))
                .put("events", events.limit(DEFAULT_ITEMS).toList());
    }

    private JsonObject nodes(JsonObject response, View view, Viewer viewer) {
        if (cluster == null || !viewer.maySeeNodes()) {
            String why = cluster == null ? "Only the lock server has nodes." : "Only administrators may see the nodes.";
            return response.put("known", true)
                    .put("ageMillis", null)
                    .put("error", why)
                    .put("items", List.of());
        }
        Optional<ClusterMonitor.Nodes> nodes = cluster.look();
        return response.put("known", nodes.isPresent())
                .put("ageMillis", nodes.map(read -> view.ago(read.readAt())))
                .put("error", nodes.map(ClusterMonitor.Nodes::error))
                .put(
                        "items",
                        nodes.stream()
                                .flatMap(read -> read.items().stream())
                                .map(ViewJson::node)
                                .toList());
    }

    private UiResponse breakHolds(UiRequest request, Viewer viewer) {
        if (viewer.breaking() != Viewer.Breaking.ON) {
            return viewer.breaking() == Viewer.Breaking.OFF
                    ? UiResponse.error(403, "read-only", "This page is read-only; breaking locks is not enabled.")
                    : UiResponse.error(401, "login-required", "Breaking a lock requires a login.");
        }
        if (!request.contentType().toLowerCase(Locale.ROOT).startsWith("application/x-www-form-urlencoded")) {
            throw RefusedException.badRequest("The body must be a URL-encoded form. type=" + request.contentType());
        }
        Parameters form = new Parameters(request.body());
        LockName name = form.lockName();
        FencingToken token = form.token();
        String reason = form.text("reason");
        if (reason.isBlank() || reason.length() > MAX_REASON || reason.chars().anyMatch(Character::isISOControl)) {
            throw RefusedException.badRequest("The reason must be one line of 1 to 200 characters.");
        }
        try {
            Grants current = currentGrants(name, viewer);
            String shown = form.text("grants");
            if (viewer.mayBreak(name) && !shown.isEmpty() && !shown.equals(current.digest())) {
                return UiResponse.error(
                        409, "holders-changed", "The holders have changed, so nothing was broken. name=" + name);
            }
            if (!viewer.breakHolds(name, reason, token)) {
                return UiResponse.error(
                        409,
                        "hold-changed",
                        "The lock is no longer held with this token. name=" + name + " token=" + token);
            }
            current.tokens().forEach(ended -> monitor.recordBreak(name, ended, reason));
        } catch (LockException e) {
            return failure(e);
        }
        return UiResponse.json(200, new JsonObject().put("broken", true));
    }

    /**
     * Reads the backend, because the monitor is up to a round behind. A backend checks only one token as it breaks a
     * lock, so a holder that joins after this read loses the lock too. A viewer who will be refused learns nothing.
     */
    private Grants currentGrants(LockName name, Viewer viewer) {
        return viewer.mayBreak(name)
                ? Grants.of(monitor.source().statusOf(List.of(name)).getFirst().info())
                : new Grants(List.of());
    }

    private static UiResponse failure(LockException failure) {
        String message = String.valueOf(failure.getMessage());
        return switch (failure) {
            case NotPermittedException _ -> UiResponse.error(403, "forbidden", message);
            case OutcomeUnknownException _ -> UiResponse.error(504, "outcome-unknown", message);
            case LockTimeoutException _,
                    LockLostException _,
                    CommittedDespiteLossException _,
                    BackendUnavailableException _,
                    LimitReachedException _,
                    DeadlockException _ -> UiResponse.error(503, "unavailable", message);
        };
    }
}
