package io.locker.test;

import io.locker.Locker;
import io.locker.api.Candidate;
import io.locker.api.CandidateStatus;
import io.locker.api.Election;
import io.locker.api.Leader;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** The candidates with which another process takes the lead from the code under test. */
final class OtherLeaders {
    static final String NAME = "another process";

    private static final long LONGEST_WAIT = Duration.ofMinutes(1).toNanos();
    private static final long POLL_INTERVAL = Duration.ofMillis(2).toNanos();

    private final Locker tested;
    private final Locker other;
    private final Map<String, Candidate> rivals = new ConcurrentHashMap<>();

    OtherLeaders(Locker tested, Locker other) {
        this.tested = tested;
        this.other = other;
    }

    /** Several candidates may be ahead of the rival. One that resigns just then lets the break hit the rival. */
    void take(String name) {
        Election election = other.election(name);
        await(name, "The other process did not get the lead.", () -> {
            Candidate rival = rivals.computeIfAbsent(name, same -> election.join(NAME));
            if (election.waiting().contains(NAME)) {
                tested.lock(name).breakHolds("The test took the lead.");
            }
            boolean believes = rival.leadership().isPresent();
            if (believes && !election.leader().map(Leader::name).equals(Optional.of(NAME))) {
                leave(name);
                return false;
            }
            return believes;
        });
    }

    /** Counts the leads, because a short one may be over before this thread looks. */
    void give(String name) {
        if (candidatesOf(name).isEmpty()) {
            throw new IllegalStateException("The code under test has not joined the election. election=" + name);
        }
        long before = leadsOf(name);
        leave(name);
        await(
                name,
                "The code under test did not get the lead; its previous leader may still be running.",
                () -> leadsOf(name) > before
                        || candidatesOf(name).stream().anyMatch(one -> one.state() == CandidateStatus.State.LEADING));
    }

    private List<CandidateStatus> candidatesOf(String name) {
        return tested.candidates().stream()
                .filter(status -> status.election().value().equals(name))
                .toList();
    }

    private long leadsOf(String name) {
        return candidatesOf(name).stream().mapToLong(CandidateStatus::leads).sum();
    }

    private void leave(String name) {
        Optional.ofNullable(rivals.remove(name)).ifPresent(Candidate::close);
    }

    void leaveAll() {
        rivals.keySet().forEach(this::leave);
    }

    private static void await(String name, String otherwise, BooleanSupplier condition) {
        TimeSource time = TimeSource.system();
        long deadline = time.nanos() + LONGEST_WAIT;
        while (!condition.getAsBoolean()) {
            if (time.nanos() - deadline > 0) {
                throw new IllegalStateException(otherwise + " election=" + name);
            }
            time.await(time.nanos() + POLL_INTERVAL, new CompletableFuture<>());
        }
    }
}
