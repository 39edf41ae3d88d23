package io.locker.ui.model;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.FencingToken;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobRun;
import io.locker.spi.TimeSource;
import io.locker.ui.model.Event.Kind;
import io.locker.ui.model.Event.Subject;
import io.locker.ui.model.ObservedLock.Holder;
import io.locker.ui.model.ObservedLock.Waiter;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The latest differences between reads. Thread-safe. */
final class Timeline {
    static final int CAPACITY = 1_000;

    private final TimeSource time;

    @GuardedBy("this")
    private final Deque<Event> events = new ArrayDeque<>();

    @GuardedBy("this")
    private long lastId;

    Timeline(TimeSource time) {
        this.time = time;
    }

    synchronized void add(Kind kind, @Nullable Subject subject, @Nullable String detail) {
        events.addFirst(new Event(new Event.When(++lastId, time.nanos(), Instant.now()), kind, subject, detail));
        if (events.size() > CAPACITY) {
            events.removeLast();
        }
    }

    synchronized List<Event> newestFirst() {
        return List.copyOf(events);
    }

    /** Adds what differs between two reads of a lock. */
    void addChanges(ObservedLock before, ObservedLock after) {
        if (after.job().isPresent()) {
            addRuns(before, after.job().get());
        } else if (before.job().isEmpty() && !after.storesSchedule()) {
            addHolds(before, after);
            if (!before.waiters().isEmpty() || !after.waiters().isEmpty()) {
                addWaits(before, after);
            }
        }
    }

    private void addRuns(ObservedLock before, JobHistory history) {
        List<FencingToken> known = before.job().stream()
                .flatMap(job -> job.runs().stream())
                .map(JobRun::token)
                .toList();
        for (int i = history.runs().size() - 1; i >= 0; i--) {
            JobRun run = history.runs().get(i);
            if (!known.contains(run.token())) {
                add(Kind.JOB, new Subject(history.job(), run.holder(), run.token()), run.result());
            }
        }
    }

    private void addHolds(ObservedLock before, ObservedLock after) {
        Map<Subject, Holder> earlier = bySubject(before);
        Map<Subject, Holder> current = bySubject(after);
        earlier.keySet().stream()
                .filter(hold -> !current.containsKey(hold))
                .forEach(hold -> add(Kind.ENDED, hold, null));
        current.forEach((hold, holder) -> {
            Holder known = earlier.get(hold);
            if (known == null) {
                add(Kind.GRANTED, hold, null);
            }
            if (holder.who().isDead() && (known == null || !known.who().isDead())) {
                add(Kind.DIED, hold, null);
            }
        });
    }

    private static Map<Subject, Holder> bySubject(ObservedLock lock) {
        Map<Subject, Holder> holds = new HashMap<>();
        for (Holder holder : lock.holders()) {
            holds.put(new Subject(lock.name(), holder.who().client().name(), holder.token()), holder);
        }
        return holds;
    }

    private void addWaits(ObservedLock before, ObservedLock after) {
        Set<Claimant.Client> present =
                new HashSet<>(after.claimants().map(Claimant::client).toList());
        Set<Claimant.Client> waited = new HashSet<>(waiting(before).toList());
        waiting(before)
                .filter(client -> !present.contains(client))
                .forEach(client -> add(Kind.LEFT, new Subject(after.name(), client.name(), null), null));
        waiting(after)
                .filter(client -> !waited.contains(client))
                .forEach(client -> add(Kind.QUEUED, new Subject(after.name(), client.name(), null), null));
    }

    private static Stream<Claimant.Client> waiting(ObservedLock lock) {
        return lock.waiters().stream().map(Waiter::who).map(Claimant::client).distinct();
    }
}
