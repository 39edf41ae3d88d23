package io.locker.election;

import io.locker.api.Election;
import io.locker.api.Leader;
import io.locker.api.LockName;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One observer. Its polls and listener calls alternate, so the listener sees changes in order, and a slow listener
 * skips to the latest state.
 */
final class ElectionObserver implements Election.Observation {
    /**
     * How long the poller waits for a listener. Without the wait, many simultaneous changes would each start a thread.
     */
    private static final long LISTENER_WAIT = TimeUnit.MILLISECONDS.toNanos(10);

    private final LockElection election;
    private final Consumer<Optional<Leader>> listener;
    private final @Nullable ClassLoader classLoader = Thread.currentThread().getContextClassLoader();
    private volatile boolean closed;
    private volatile long answeredAt;
    private @Nullable State reported;

    /** The properties of a leader whose change is reported. */
    private record State(String name, long token, String value) {
        static State of(Optional<Leader> leader) {
            return leader.map(one -> new State(one.name(), one.token().value(), one.value()))
                    .orElse(new State("", 0, ""));
        }
    }

    ElectionObserver(LockElection election, Consumer<Optional<Leader>> listener) {
        this.election = election;
        this.listener = listener;
        answeredAt = election.settings().time().nanos();
    }

    ElectionObserver start() {
        election.runtime().poller().pollNow(List.of(this));
        return this;
    }

    LockName name() {
        return election.name();
    }

    boolean isClosed() {
        return closed || election.runtime().locks().isClosed();
    }

    /** Accepts the result of a poll, and arranges the next poll. */
    void update(Optional<Leader> leader, long sentAt) {
        answeredAt = sentAt;
        State state = State.of(leader);
        if (state.equals(reported)) {
            election.runtime().poller().pollLater(this);
            return;
        }
        reported = state;
        CompletableFuture<?> call = CompletableFuture.runAsync(
                () -> report(leader), election.runtime().listeners());
        TimeSource realTime = election.runtime().locks().threadTime();
        realTime.await(realTime.nanos() + LISTENER_WAIT, call);
    }

    private void report(Optional<Leader> leader) {
        Thread.currentThread().setContextClassLoader(classLoader);
        try {
            if (!closed) {
                listener.accept(leader);
            }
        } catch (Throwable failure) {
            ElectionFailureLogger.warn("A listener of an election failed. election=" + name(), failure);
        } finally {
            election.runtime().poller().pollLater(this);
        }
    }

    @Override
    public Duration seenAgo() {
        return Duration.ofNanos(election.settings().time().nanos() - answeredAt);
    }

    @Override
    public void close() {
        closed = true;
    }
}
