package io.locker.testsupport.races;

import io.locker.Locker;
import io.locker.api.Candidate;
import io.locker.api.DistributedJob;
import io.locker.api.Election;
import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.OwnedShard;
import io.locker.api.ShardListener;
import io.locker.api.ShardMember;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** The operations in which the client manages the holds, and calls the program's code under them. */
final class WorkOperations {
    private final Race race;
    private final RaceChecker checker;

    WorkOperations(Race race) {
        this.race = race;
        checker = race.checker;
    }

    void election() {
        Election election = race.subject.election(Race.NAME);
        boolean hasBody = race.choose();
        boolean leavesAtOnce = race.choose();
        race.subjectDoes(() -> {
            try (Candidate candidate = hasBody ? election.join("subject", this::lead) : election.join("subject")) {
                if (leavesAtOnce) {
                    return;
                }
                race.onCancel(candidate::close);
                Optional<Leadership> leadership = candidate.awaitLeadership(Race.WAIT_LIMIT);
                if (!hasBody) {
                    leadership.map(Leadership::hold).ifPresent(checker::granted);
                }
                race.awaitEnding();
            }
        });
        race.rivalDoes(() -> {
            try (Candidate candidate = race.rival.election(Race.NAME).join("rival", this::lead)) {
                checker.require(candidate.awaitLeadership(Duration.ofDays(1)).isPresent(), "The rival never leads.");
            }
        });
    }

    private void lead(Leadership leadership) throws InterruptedException {
        checker.granted(leadership.hold());
        leadership.awaitEnd();
    }

    void shards() {
        race.involves(Race.NAME + "/shards/0", Race.NAME + "/members");
        race.subjectDoes(() -> {
            ShardWork work = new ShardWork();
            try (ShardMember member = race.subject.shards(Race.NAME, 1).join("subject", work)) {
                race.onCancel(member::close);
                race.awaitEnding();
            }
            race.clock.awaitTrue(() -> work.running.get() == 0);
        });
        race.rivalDoes(() -> {
            try (ShardMember member = race.rival.shards(Race.NAME, 1).join("rival", new ShardWork())) {
                race.clock.awaitTrue(() -> !member.owned().isEmpty());
            }
        });
    }

    private final class ShardWork implements ShardListener {
        final AtomicInteger running = new AtomicInteger();

        @Override
        public void gained(OwnedShard shard) {
            checker.granted(shard.hold());
            checker.require(running.incrementAndGet() == 1, "A shard was started twice.");
        }

        @Override
        public void lost(OwnedShard shard) {
            checker.require(running.decrementAndGet() == 0, "A shard was stopped without a start.");
        }
    }

    void merge() {
        MergePoint<String, String> point = echo(race.subject);
        race.subjectDoes(() -> requireResult(point.submit("a", Race.WAIT_LIMIT), "a"));
        race.subjectDoes(() -> requireResult(await(point.submitAsync("b")), "b"));
        race.rivalDoes(() -> {
            MergePoint<String, String> rivalPoint = echo(race.rival);
            requireResult(rivalPoint.submit("c"), "c");
            requireResult(rivalPoint.submit("d"), "d"); // while the worker of the first operation stops
        });
    }

    private MergePoint<String, String> echo(Locker client) {
        return client.mergePoint(Race.NAME, MergeOptions.text(), batch -> {
            checker.granted(batch.hold());
            batch.operations().forEach(operation -> operation.settle(operation.value()));
        });
    }

    void singleFlight() {
        race.subjectDoes(
                () -> requireResult(race.subject.singleFlight(Race.NAME).get(() -> "a", Race.WAIT_LIMIT), "a"));
        race.subjectDoes(
                () -> requireResult(await(race.subject.singleFlight(Race.NAME).getAsync(() -> "a")), "a"));
        race.rivalDoes(() -> requireResult(race.rival.singleFlight(Race.NAME).get(() -> "a"), "a"));
    }

    private String await(CompletableFuture<String> result) {
        race.onCancel(() -> result.cancel(false));
        return result.join();
    }

    private void requireResult(String actual, String expected) {
        checker.require(actual.equals(expected), "A caller got a wrong result. result=" + actual);
    }

    void job() {
        DistributedJob job = race.subject.job(Race.NAME).withOptions(race.options());
        AtomicInteger runs = new AtomicInteger();
        Consumer<Hold> tick = hold -> {
            checker.granted(hold);
            checker.require(runs.incrementAndGet() == 1, "A tick has run twice.");
        };
        if (race.choose()) {
            race.subjectDoes(() -> job.runOnceFor(Instant.EPOCH, tick::accept));
        } else {
            race.subjectDoes(() -> job.runNow(hold -> race.onCancel(checker.granted(hold)::close)));
        }
        race.rivalDoes(() -> race.rival.job(Race.NAME).runOnceFor(Instant.EPOCH, tick::accept));
    }
}
