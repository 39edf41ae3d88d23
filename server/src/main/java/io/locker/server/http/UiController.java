package io.locker.server.http;

import io.locker.api.FencingToken;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.access.ClientAuthenticator;
import io.locker.server.access.Credentials;
import io.locker.server.access.NotAuthenticatedException;
import io.locker.server.access.Permission;
import io.locker.server.access.UserRights;
import io.locker.server.http.request.ApiRequestParser.Arrived;
import io.locker.server.http.request.Response;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.Reply;
import io.locker.ui.model.ClusterMonitor;
import io.locker.ui.model.LockSource;
import io.locker.ui.model.Monitor;
import io.locker.ui.web.PageFiles;
import io.locker.ui.web.UiApi;
import io.locker.ui.web.UiRequest;
import io.locker.ui.web.UiResponse;
import io.locker.ui.web.Viewer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Serves the web page under {@code /ui/}. One monitor reads all locks, and each response is filtered by the viewer's
 * current rights. A follower forwards requests for data to the leader. A node that knows no leader answers them itself,
 * so that the page can show the outage.
 *
 * <p>If the node's heap is below 1 GB, the monitor tracks one lock for each 8 KiB of heap.
 *
 * <p>A monitor reads only while its node leads, so waiting times start anew when the leader changes. An open page keeps
 * the timeline and the last known locks itself.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the exchange receives every outcome
final class UiController implements AutoCloseable {
    private static final String ROOT = "/ui/";
    private static final String LOGIN_ADVICE = "Ask the administrator of the lock server for a new one.";
    private static final int THREADS = 2;
    private static final int MAX_WAITING = 256;

    /** The monitor needs less than 1 KiB for a lock, so it takes at most an eighth of the heap. */
    private static final long HEAP_BYTES_PER_LOCK = 8 << 10;

    private final boolean allowBreak;
    private final boolean keepsObserving;
    private final ClientAuthenticator admission;
    private final NodeController views;
    private final EngineLockSource source;
    private final Monitor monitor;
    private final UiApi api;
    private final ExecutorService workers = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            DaemonThreads.factory("locker-http-ui"));

    UiController(UiSettings settings, HttpEndpointContext node, NodeController views, EngineLockSource source) {
        allowBreak = settings.mode() == UiSettings.Mode.BREAK;
        admission = node.admission();
        this.views = views;
        this.source = source;
        long capacity = Math.min(Monitor.MAX_LOCKS, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_LOCK);
        monitor = new Monitor(source, Monitor.INTERVAL, node.time(), (int) capacity);
        api = UiApi.ofNode(monitor, new ClusterMonitor(new ClusterNodes(node.engine())::read, node.time()));
        keepsObserving = settings.keepsObserving();
        node.engine().observe((command, result, table) -> recordBreaks(monitor, command, result));
    }

    /** A holder that is alive reads and removes the note of its break before the monitor's next round. */
    private static void recordBreaks(Monitor monitor, Command command, LockTable.CommandResult result) {
        if (command instanceof Command.BreakHolds) {
            for (Event event : result.events()) {
                if (event instanceof Event.Broken broken) {
                    Reply.Broken note = broken.note();
                    monitor.recordBreak(broken.lock(), new FencingToken(note.token()), note.reason());
                }
            }
        }
    }

    /** Starts the monitor if it runs without viewers. On a follower, it reads nothing until that node leads. */
    void start() {
        if (keepsObserving) {
            monitor.keepObserving();
        }
    }

    /** Returns whether a path belongs to the page. */
    static boolean isOwnPath(String path) {
        return (path + "/").startsWith(ROOT);
    }

    /** Returns whether a path of the page is for data, instead of a file that any site may link to. */
    static boolean isForData(String path) {
        return path.startsWith(ROOT + "api/");
    }

    /** Answers a request for a {@linkplain #isOwnPath path of the page}. The caller has checked its origin. */
    void answer(Exchange exchange, Arrived arrived, Credentials who) {
        if (!arrived.path().startsWith(ROOT)) {
            exchange.answer(Response.text(308, "The page is at ui/.\n").with("Location", "ui/"));
            return;
        }
        UiRequest request = new UiRequest(
                arrived.method(),
                arrived.uri().substring(ROOT.length()),
                arrived.contentType(),
                new String(arrived.body(), StandardCharsets.UTF_8));
        if (!isForData(arrived.path())) {
            answerOnWorker(exchange, () -> PageFiles.answer(request));
            return;
        }
        try {
            Viewer viewer = new User(source.as(admission.admit(who)), admission.rightsOf(who), allowBreak);
            answerOrForward(exchange, request, viewer);
        } catch (NotAuthenticatedException e) {
            exchange.answer(response(UiResponse.loginRequired(String.valueOf(e.getMessage()), LOGIN_ADVICE)));
        } catch (NotPermittedException e) {
            exchange.answer(response(UiResponse.error(403, "forbidden", String.valueOf(e.getMessage()))));
        }
    }

    private void answerOrForward(Exchange exchange, UiRequest request, Viewer viewer) {
        views.readStatus()
                .whenCompleteAsync(
                        exchange.then(status -> {
                            if (status.serves() || status.leader().isEmpty()) {
                                answerOnWorker(exchange, () -> api.answer(request, viewer));
                            } else {
                                exchange.fail(
                                        new EngineUnavailableException("Another node is the leader.", status.leader()));
                            }
                        }),
                        exchange.loop());
    }

    /** Searching all locks, reading a file and breaking a lock each take too long for a network thread. */
    private void answerOnWorker(Exchange exchange, Supplier<UiResponse> work) {
        try {
            CompletableFuture.supplyAsync(() -> response(work.get()), workers)
                    .whenCompleteAsync(exchange.then(exchange::answer), exchange.loop());
        } catch (RejectedExecutionException e) {
            exchange.answer(response(UiResponse.error(
                    503, "unavailable", "Too many requests from the web page are pending. limit=" + MAX_WAITING)));
        }
    }

    private static Response response(UiResponse response) {
        return new Response(response.status(), response.type(), response.body(), response.headers());
    }

    /**
     * A viewer of the page. The rights are empty without access rules. No user is authenticated then, so breaking locks
     * is not allowed.
     */
    private record User(LockSource locks, Optional<UserRights> rights, boolean allowBreak) implements Viewer {
        @Override
        public Optional<String> user() {
            return rights.map(known -> known.user().name());
        }

        @Override
        public Optional<Predicate<LockName>> restriction() {
            return rights.filter(known -> !known.mayInspectAll())
                    .map(known -> name -> known.may(Permission.INSPECT, name));
        }

        @Override
        public boolean maySeeNodes() {
            return rights.map(UserRights::isAdministrator).orElse(true);
        }

        @Override
        public Breaking breaking() {
            return allowBreak && rights.isPresent() ? Breaking.ON : Breaking.OFF;
        }

        @Override
        public boolean mayBreak(LockName name) {
            return rights.filter(known -> known.may(Permission.BREAK, name)).isPresent();
        }

        @Override
        public boolean breakHolds(LockName name, String reason, FencingToken token) {
            return locks.breakHolds(name, reason, token);
        }
    }

    @Override
    public void close() {
        monitor.close();
        workers.shutdownNow();
    }
}
