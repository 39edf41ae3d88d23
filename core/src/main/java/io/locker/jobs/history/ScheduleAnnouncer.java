package io.locker.jobs.history;

import io.locker.api.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link AnnouncedSchedule} of a job in step with the timetable of one instance. The methods that return a
 * write do no I/O. This class is thread-safe.
 */
public final class ScheduleAnnouncer {
    /** After a deploy or a rollback, the schedule of the remaining instances prevails within this time. */
    public static final Duration REVIEW_PERIOD = Duration.ofMinutes(1);

    /** A longer initial delay switches the job off on one instance, and must not silence the alarm for the others. */
    private static final Duration LONGEST_INITIAL_DELAY = Duration.ofDays(7);

    private final JobClient client;
    private final ScheduleStore store;
    private final Timetable timetable;
    private final Witness witness;
    private final long upSince;

    /** When the record last had this timetable, on the client's clock. */
    private volatile long agreedAt;

    /** The instance that announces, and hears what the record shows of the others. */
    public interface Witness {
        /** A caller without a name, which reports nothing. */
        Witness SILENT = new Witness() {};

        /** Returns the name of the instance's application. */
        default Optional<String> application() {
            return Optional.empty();
        }

        /** Called with the fields of a message, after the instance has replaced a different schedule. */
        default void replacedSchedule(String fields) {}

        /** Returns what is known to have kept this instance from starting a tick, for people. */
        default Optional<String> causeOfMiss(Tick tick) {
            return Optional.empty();
        }
    }

    /** Creates the announcer of an instance that has just started. No I/O. */
    public ScheduleAnnouncer(JobClient client, ScheduleStore store, Timetable timetable, Witness witness) {
        this.client = client;
        this.store = store;
        this.timetable = timetable;
        this.witness = witness;
        upSince = client.time().nanos();
        agreedAt = upSince;
    }

    /** Returns the write of a starting instance, which also stores its application's name and its initial delay. */
    public JobWrite announcement() {
        JobWrite review = reviewUnless(
                schedule -> witness.application().stream().allMatch(name -> name.equals(schedule.application)));
        return () -> {
            review.send();
            Duration delay = timetable
                    .interval()
                    .map(every -> Duration.between(timetable.now(), every.firstCall()))
                    .orElse(Duration.ZERO);
            if (delay.compareTo(Duration.ZERO) > 0 && delay.compareTo(LONGEST_INITIAL_DELAY) <= 0) {
                update((schedule, evidence) -> schedule.awaitFirstCall(delay, evidence));
            }
        };
    }

    /** Returns the write that announces the ticks from the present time on, unless the record has them. */
    public JobWrite review() {
        return reviewUnless(schedule -> true);
    }

    private JobWrite reviewUnless(Predicate<AnnouncedSchedule> isSigned) {
        Instant from = timetable.now();
        long calledAt = client.time().nanos();
        Predicate<AnnouncedSchedule> isCurrent = schedule ->
                schedule.agreesWith(timetable) && !schedule.isStaleFor(timetable) && isSigned.test(schedule);
        return () -> {
            Optional<AnnouncedSchedule> found = store.read();
            if (found.filter(isCurrent).isPresent()) {
                agreedAt = client.time().nanos();
                return;
            }
            update((schedule, evidence) -> {
                if (isCurrent.test(schedule)) {
                    return false;
                }
                adopt(schedule, evidence, from, from.plus(client.since(calledAt)));
                return true;
            });
        };
    }

    /**
     * Returns the write that settles a tick whose run has ended, and announces the following ones.
     *
     * @param beganLate whether the run began after the tick had expired
     * @param replaced the claim of another tick that the record named before this one
     */
    public TickCompletion completion(Instant tick, boolean beganLate, Optional<StartedTicks.Claim> replaced) {
        Instant endedAt = timetable.now();
        long calledAt = client.time().nanos();
        BiPredicate<AnnouncedSchedule, TickEvidence> change = signed((schedule, evidence) -> {
            replaced.filter(claim -> !evidence.history().hasRunWith(claim.token()))
                    .ifPresent(claim -> evidence.ticks().remove(claim.tick()));
            if (beganLate && schedule.hasUnlistedMiss(timetable.tickAt(tick))) {
                schedule.missedCount--;
            }
            Instant time = endedAt.plus(client.since(calledAt));
            if (adopt(schedule, evidence, endedAt, time)) {
                schedule.followClock(timetable, time);
            }
            schedule.started(tick);
            return true;
        });
        return current -> {
            store.updateAfterRun(witness, current, change);
            agreedAt = client.time().nanos();
        };
    }

    /** Returns the write that settles a tick, or an interval, whose work another scheduler has taken on. */
    public JobWrite coverage(Optional<Instant> tick) {
        return () -> update((schedule, evidence) -> {
            tick.ifPresent(schedule::started);
            adopt(schedule, evidence, timetable.now(), timetable.now());
            tick.ifPresent(schedule::started);
            schedule.ranUnrecorded(schedule.now);
            return true;
        });
    }

    /** Gives the record this timetable, and returns whether it had it already. */
    private boolean adopt(AnnouncedSchedule schedule, TickEvidence evidence, Instant from, Instant time) {
        if (!timetable.isComplete() || !schedule.isAnnounced()) {
            schedule.settle(evidence);
            schedule.pending.removeIf(tick -> tick.at().isAfter(from));
            schedule.replace(timetable, from, time);
            return false;
        }
        if (schedule.agreesWith(timetable)) {
            schedule.extend(timetable);
            schedule.settle(evidence);
            return true;
        }
        witness.replacedSchedule("announced="
                + describe(Optional.ofNullable(schedule.horizon).map(last -> nextOr(last, schedule)), schedule.interval)
                + " here="
                + describe(timetable.tickAfter(time), timetable.interval().orElse(null)));
        schedule.takeOver(timetable, client.since(upSince), client.since(agreedAt), time, evidence);
        return false;
    }

    private static Tick nextOr(Tick last, AnnouncedSchedule schedule) {
        return schedule.pending.stream()
                .filter(tick -> tick.at().isAfter(schedule.now))
                .findFirst()
                .orElse(last);
    }

    private static List<String> describe(Optional<Tick> tick, Timetable.@Nullable Interval interval) {
        return Stream.concat(
                        tick.stream().map(first -> first.at() + ", " + first.next()),
                        Stream.ofNullable(interval).map(every -> "every " + DurationText.of(every.length())))
                .toList();
    }

    private void update(BiPredicate<AnnouncedSchedule, TickEvidence> change) throws InterruptedException {
        store.update(witness, signed(change));
        agreedAt = client.time().nanos();
    }

    /** Returns a change that also writes the name of the application. */
    private BiPredicate<AnnouncedSchedule, TickEvidence> signed(BiPredicate<AnnouncedSchedule, TickEvidence> change) {
        return (schedule, evidence) -> {
            boolean changed = change.test(schedule, evidence);
            witness.application().ifPresent(name -> schedule.application = name);
            return changed;
        };
    }
}
