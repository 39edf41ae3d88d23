package io.locker.server.http;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.internal.failure.Causes;
import io.locker.server.access.NotAuthenticatedException;
import io.locker.server.http.request.Problem;
import io.locker.server.http.request.Problem.Refused;
import io.locker.server.http.request.Response;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One HTTP request until its response is sent. Used on its connection's thread. */
final class Exchange {
    private final EventExecutor loop;
    private final Function<String, @Nullable String> urls;
    private final Consumer<Response> out;
    private final List<Runnable> whenGone = new ArrayList<>();
    private final Map<String, Object> facts = new LinkedHashMap<>();
    private String uri;
    private volatile boolean gone;
    private boolean answered;
    private boolean forbidRedirect;
    private boolean repeatable;
    private boolean mayHaveChanged;

    /**
     * Creates an exchange.
     *
     * @param loop the connection's thread
     * @param urls the URL of each node's HTTP endpoint
     * @param out receives the response, once
     */
    Exchange(EventExecutor loop, String uri, Function<String, @Nullable String> urls, Consumer<Response> out) {
        this.loop = loop;
        this.uri = uri;
        this.urls = urls;
        this.out = out;
    }

    EventExecutor loop() {
        return loop;
    }

    boolean isGone() {
        return gone;
    }

    boolean isAnswered() {
        return answered;
    }

    /** Sets the URI that a client must use to repeat this request. */
    void setRepeatUri(String other) {
        uri = other;
    }

    String uri() {
        return uri;
    }

    /** Marks the request as safe to repeat, because it is executed only once. */
    void markRepeatable() {
        repeatable = true;
    }

    /** Marks the request as sent to the engine; a later failure must not claim that nothing was changed. */
    void markSent() {
        mayHaveChanged = true;
    }

    /** Adds a field to the error that is sent if the outcome is unknown. */
    void addDetail(String key, Object value) {
        facts.put(key, value);
    }

    /** Forbids redirecting the request to another node, because its outcome on this node is unknown. */
    void forbidRedirect() {
        forbidRedirect = true;
    }

    /** Sets the action to run if the client disconnects before the response. */
    void onGone(Runnable what) {
        if (gone) {
            what.run();
        } else {
            whenGone.add(what);
        }
    }

    /** Called when the client has disconnected. */
    void leave() {
        gone = true;
        if (!answered) {
            List.copyOf(whenGone).forEach(Runnable::run);
        }
    }

    /** Schedules an action, which the caller may cancel. */
    ScheduledFuture<?> later(Duration after, Runnable what) {
        return loop.schedule(what, Math.max(0, after.toNanos()), TimeUnit.NANOSECONDS);
    }

    /**
     * Runs an action after a delay, and after the connection has been polled again. A client that has given up leaves
     * its request and its disconnection in the socket's buffer, and the node reads them in two polls.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the action is never cancelled
    void afterNextPoll(Duration delay, Runnable what) {
        // A timer that a task sets runs in the loop's next iteration; one that an I/O handler sets may run in this one.
        loop.execute(() -> later(delay, what));
    }

    void answer(Response response) {
        if (!answered) {
            answered = true;
            whenGone.clear();
            out.accept(response);
        }
    }

    void fail(Problem problem) {
        answer(problem.response());
    }

    /** Responds with the error for a failure. */
    void fail(Throwable failure) {
        Throwable why = Causes.unwrap(failure);
        if (why instanceof Refused refused) {
            fail(refused.problem());
        } else if (why instanceof EngineUnavailableException moved) {
            moved(moved);
        } else if (why instanceof BackendUnavailableException && mayHaveChanged) {
            fail(known(stoppedServing(why)));
        } else if (why instanceof LockException known) {
            fail(known(ProblemMapper.of(known)));
        } else if (why instanceof NotAuthenticatedException) {
            answer(Problem.of(401, "unauthenticated", String.valueOf(why.getMessage()), false)
                    .response()
                    .with("WWW-Authenticate", "Bearer"));
        } else {
            ProblemMapper.report(why);
            fail(Problem.of(
                    500,
                    "fault",
                    "An internal server error occurred. why=" + why.getClass().getSimpleName(),
                    false));
        }
    }

    private Problem known(Problem problem) {
        Map<String, Object> all = new LinkedHashMap<>(facts);
        all.putAll(problem.facts());
        boolean retry = problem.retryIsSafe() || (problem.type().equals("outcome-unknown") && repeatable);
        return new Problem(problem.status(), problem.type(), problem.message(), retry, all);
    }

    /** Returns a callback that passes a future's result to {@code next}, or fails this exchange with its exception. */
    <T> BiConsumer<T, @Nullable Throwable> then(Consumer<T> next) {
        return (value, failure) -> {
            if (failure != null) {
                fail(failure);
                return;
            }
            try {
                next.accept(value);
            } catch (RuntimeException e) {
                fail(e);
            }
        };
    }

    private static Problem stoppedServing(Throwable why) {
        return Problem.of(
                503,
                "outcome-unknown",
                "The node stopped serving before the outcome was known. why=\"" + why.getMessage() + "\"",
                false);
    }

    private void moved(EngineUnavailableException moved) {
        Optional<String> url = moved.leader().map(urls);
        if (forbidRedirect) {
            fail(stoppedServing(moved));
        } else if (url.isPresent()) {
            Problem problem = Problem.of(
                            307,
                            "elsewhere",
                            "Another node is the leader; send the request there. leader=" + url.get(),
                            true)
                    .with("leader", url.get());
            answer(problem.response().with("Location", url.get() + uri));
        } else if (mayHaveChanged) {
            fail(known(stoppedServing(moved)));
        } else {
            fail(Problem.unavailable(
                    "No leader is available to serve the request. why=\"" + moved.getMessage() + "\""));
        }
    }
}
