package io.locker.views;

import io.locker.api.Election;
import io.locker.api.Leader;
import io.locker.api.LockException;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One observer: a thread that looks, tells, and waits. As it does one after the other, nothing is told out of order,
 * and a listener that takes long is told next what is true then.
 */
final class ElectionObserver implements Election.Observation {
    private final LockElection election;
    private final Consumer<Optional<Leader>> listener;
    private final TimeSource time;
    private final PollLoopStopSignal closed;
    private volatile long answeredAt;

    /** What counts as a change: not the time that passes. */
    private record Told(String name, long token, String value) {
        static final Told NOBODY = new Told("", 0, "");

        static Told of(Optional<Leader> leader) {
            return leader.map(one -> new Told(one.name(), one.token().value(), one.value()))
                    .orElse(NOBODY);
        }
    }

    ElectionObserver(LockElection election, Consumer<Optional<Leader>> listener) {
        this.election = election;
        this.listener = listener;
        time = election.settings().time();
        closed = new PollLoopStopSignal(time);
        answeredAt = time.nanos();
    }

    ElectionObserver start() {
        LockElection.thread("locker-election-observer", this::observe).start();
        return this;
    }

    private void observe() {
        @Nullable Told last = null;
        while (!closed.isGiven()) {
            long lookedAt = time.nanos();
            try {
                Optional<Leader> leader = election.leader();
                answeredAt = lookedAt;
                Told now = Told.of(leader);
                if (!now.equals(last) && !closed.isGiven()) {
                    last = now;
                    tell(leader);
                }
            } catch (IllegalStateException clientClosed) {
                return;
            } catch (LockException unavailable) {
                // The next look may go better. Until then the observation ages, as seenAgo() says.
            }
            closed.pause(election.settings().lookAgain());
        }
    }

    private void tell(Optional<Leader> leader) {
        try {
            listener.accept(leader);
        } catch (Throwable failure) {
            ElectionFailureLogger.warn("A listener of an election failed. election=" + election.name(), failure);
        } finally {
            boolean unused =
                    Thread.interrupted(); // an interrupt that the listener left behind is not for the next look
        }
    }

    @Override
    public Duration seenAgo() {
        return Duration.ofNanos(time.nanos() - answeredAt);
    }

    @Override
    public void close() {
        closed.give();
    }
}
