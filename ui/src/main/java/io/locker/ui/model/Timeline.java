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

/**
 * The latest differences between reads. Thread-safe.
 *
 * <p>A hold that was broken elsewhere appears as broken on Kafka, on RabbitMQ and on the lock server's own page. Other
 * backends keep the reason only until the holder has read it, so there the cause of the end may be unknown, unless the
 * holder is frozen or dead.
 */
final class Timeline {
    static final int CAPACITY = 1_000;

    private final TimeSource time;

    @GuardedBy("this")
    private final Deque<Event> events = new ArrayDeque<>();

    @GuardedBy("this")
    private long lastId;

    /** The holds that have an entry of the kind {@link Kind#BROKEN}, without their clients. */
    @GuardedBy("this")
    private final Set<Subject> broken = new HashSet<>();

    Timeline(TimeSource time) {
        this.time = time;
    }

    synchronized void add(Kind kind, @Nullable Subject subject, @Nullable String detail) {
        events.addFirst(new Event(new Event.When(++lastId, time.nanos(), Instant.now()), kind, subject, detail));
        if (events.size() > CAPACITY) {
            Event oldest = events.removeLast();
            if (oldest.kind() == Kind.BROKEN && oldest.subject() != null) {
                broken.remove(withoutClient(oldest.subject()));
            }
        }
    }

    /** Adds the break of a hold. It is the only entry for the end of that hold, however often that is reported. */
    synchronized void addBreak(Subject hold, String reason) {
        Subject key = withoutClient(hold);
        if (broken.add(key)) {
            events.removeIf(event -> event.kind() == Kind.ENDED
                    && event.subject() != null
                    && key.equals(withoutClient(event.subject())));
            add(Kind.BROKEN, hold, reason);
        }
    }

    private synchronized void addEnd(Subject hold) {
        if (!broken.contains(withoutClient(hold))) {
            add(Kind.ENDED, hold, null);
        }
    }

    private static Subject withoutClient(Subject hold) {
        return new Subject(hold.lock(), null, hold.token());
    }

    synchronized List<Event> newestFirst() {
        return List.copyOf(events);
    }

    /** Adds what differs between two reads of a lock. The source may know why a hold has ended. */
    void addChanges(ObservedLock before, ObservedLock after, LockSource source) {
        if (after.job().isPresent()) {
            addRuns(before, after.job().get());
        } else if (before.job().isEmpty() && !(before.isInternal() && after.isInternal())) {
            addHolds(before, after, source);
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

    private void addHolds(ObservedLock before, ObservedLock after, LockSource source) {
        Map<Subject, Holder> earlier = bySubject(before);
        Map<Subject, Holder> current = bySubject(after);
        earlier.forEach((hold, holder) -> {
            if (!current.containsKey(hold)) {
                source.breakReason(hold.lock(), holder.token())
                        .ifPresentOrElse(reason -> addBreak(hold, reason), () -> addEnd(hold));
            }
        });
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
