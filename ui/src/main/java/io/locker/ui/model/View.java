package io.locker.ui.model;

import io.locker.jobs.history.JobHistory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A snapshot of the monitored state, as visible to one viewer. Immutable. */
public final class View {
    private final String address;
    private final boolean hasQueues;
    private final Overview overview;
    private final @Nullable String error;
    private final long lookedAt;
    private final List<Event> events;

    /** Whether the overview is current. */
    public enum State {
        /** The reader has not finished a round yet. The overview is empty, or the last one before a pause. */
        STARTING,
        /** The overview is current, but not yet {@linkplain Overview#isConclusive() conclusive}. */
        CHECKING,
        LIVE,
        /** The last read failed or is overdue. The overview is the last known one. */
        UNAVAILABLE
    }

    View(LockSource source, Overview overview, @Nullable String error, long lookedAt, List<Event> events) {
        address = source.address();
        hasQueues = source.hasQueues();
        this.overview = overview;
        this.error = error;
        this.lookedAt = lookedAt;
        this.events = events;
    }

    /** Returns the address of the backend, for display. */
    public String address() {
        return address;
    }

    /** Returns whether the backend records waiters. If not, no waiter and no cycle can be seen. */
    public boolean hasQueues() {
        return hasQueues;
    }

    /** Returns the locks and the data derived from them. */
    public Overview overview() {
        return overview;
    }

    /** Returns whether the overview is current. */
    public State state() {
        if (error != null) {
            return State.UNAVAILABLE;
        }
        if (overview.snapshot().readAt().isEmpty()
                || overview.snapshot().reading().paused()) {
            return State.STARTING;
        }
        return overview.isConclusive() ? State.LIVE : State.CHECKING;
    }

    /** Returns a number of cycles or of other lasting faults, or empty if it is zero only for lack of observation. */
    public Optional<Integer> measured(int faults) {
        return faults > 0 || (overview.isConclusive() && state() != State.STARTING)
                ? Optional.of(faults)
                : Optional.empty();
    }

    /** Returns why the backend is unavailable. */
    public Optional<String> error() {
        return Optional.ofNullable(error);
    }

    /** Returns the time since the last successful read. */
    public Optional<Duration> age() {
        OptionalLong readAt = overview.snapshot().readAt();
        return readAt.isPresent() ? Optional.of(ago(readAt.getAsLong())) : Optional.empty();
    }

    /** Returns the time since a moment on the monitor's clock. */
    public Duration ago(long nanos) {
        return new Since(nanos, false).until(lookedAt);
    }

    /**
     * Returns how long a hold or a wait has lasted. During an outage or a pause the current state is unknown, so the
     * time is measured up to the last read.
     */
    public Duration elapsed(Since since) {
        boolean isCurrent = error == null && !overview.snapshot().reading().paused();
        return since.until(isCurrent ? lookedAt : overview.snapshot().readAt().orElse(lookedAt));
    }

    /** Returns the entries of the timeline that the viewer may see, newest first. */
    public List<Event> events() {
        return events.stream().filter(this::isVisible).toList();
    }

    private boolean isVisible(Event event) {
        Event.Subject subject = event.subject();
        return subject == null
                || overview.isVisible(
                        event.kind() == Event.Kind.JOB ? JobHistory.lockOf(subject.lock()) : subject.lock());
    }
}
