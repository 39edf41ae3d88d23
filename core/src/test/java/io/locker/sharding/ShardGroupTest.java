package io.locker.sharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.OwnedShard;
import io.locker.api.ShardGroup;
import io.locker.api.ShardListener;
import io.locker.api.ShardMember;
import io.locker.election.ElectionScene;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How a shard group handles slow and failing listeners, outages and invalid names. */
@Timeout(180)
@Tag("ci")
class ShardGroupTest {
    private static final int SHARDS = 6;

    private final ElectionScene scene = new ElectionScene();
    private final AtomicBoolean cutOff = new AtomicBoolean();
    private final Locker client = scene.client(cutOff::get);
    private final ShardGroup group = client.shards("feed", SHARDS);
    private final Recorder listener = new Recorder();
    private final CompletableFuture<Boolean> unblock = new CompletableFuture<>();

    private static final class Recorder implements ShardListener {
        final List<Boolean> validWhenLost = new CopyOnWriteArrayList<>();
        volatile Runnable onGain = () -> {};
        volatile Runnable onLoss = () -> {};

        @Override
        public void gained(OwnedShard shard) {
            onGain.run();
        }

        @Override
        public void lost(OwnedShard shard) {
            validWhenLost.add(shard.hold().isValid());
            onLoss.run();
        }
    }

    @AfterEach
    void close() {
        unblock.complete(true);
        cutOff.set(false);
        scene.close();
        scene.time.advance(ElectionScene.LEASE);
    }

    private void await(String what, BooleanSupplier condition) {
        ElectionScene.await(what, () -> {
            scene.time.advance(Duration.ofMillis(5));
            return condition.getAsBoolean();
        });
    }

    private ShardMember owning(int count, ShardMember member) {
        await(member + " owns " + count, () -> member.owned().size() == count);
        return member;
    }

    private ShardMember joinSecond() {
        return scene.client().shards("feed", SHARDS).join("b", new Recorder());
    }

    @Test
    void quotasCoverAllShardsAndNeverRiseWithAJoin() {
        for (int members = 1; members < 40; members++) {
            int sum = 0;
            for (int rank = 0; rank < members; rank++) {
                int quota = BalancingMember.quota(29, members, rank);
                assertThat(quota)
                        .isBetween(29 / members, 29 / members + 1)
                        .isGreaterThanOrEqualTo(BalancingMember.quota(29, members + 1, rank));
                sum += quota;
            }
            assertThat(sum).isEqualTo(29);
        }
    }

    @Test
    void aHandOverWaitsForTheListener() {
        listener.onLoss = unblock::join;
        owning(SHARDS, group.join("a", listener));
        ShardMember second = joinSecond();
        await("a hand-over begins", () -> !listener.validWhenLost.isEmpty());
        scene.pass(Duration.ofSeconds(10));
        assertThat(group.owners().values()).hasSize(SHARDS).containsOnly("a");

        unblock.complete(true);

        owning(3, second);
        assertThat(listener.validWhenLost).containsExactly(true, true, true);
    }

    @Test
    void aMemberWithAHungListenerStaysOutUntilItReturns() {
        listener.onLoss = () -> {
            listener.onLoss = () -> {};
            unblock.join();
        };
        ShardMember first = owning(SHARDS, scene.client().shards("feed", SHARDS).join("a", listener));
        ShardMember second = joinSecond();
        await("the listener hangs", () -> !listener.validWhenLost.isEmpty());
        scene.pass(ElectionScene.LEASE);

        owning(SHARDS - 1, second);
        assertThat(first.owned()).isEmpty();
        assertThat(listener.validWhenLost).hasSize(SHARDS).containsOnly(true);
        assertThat(group.owners().values()).containsOnlyOnce("a");
        unblock.complete(true);
        owning(3, first);
    }

    @Test
    void aSlowStartReleasesNoShardThatStillWorks() {
        AtomicInteger starts = new AtomicInteger();
        listener.onGain = () -> {
            if (starts.incrementAndGet() == SHARDS) {
                unblock.join();
            }
        };
        group.join("a", listener);
        await("the last start hangs", () -> starts.get() == SHARDS);
        ShardMember second = joinSecond();
        scene.pass(ElectionScene.LEASE);

        owning(SHARDS - 1, second);

        assertThat(listener.validWhenLost).hasSize(SHARDS - 1).containsOnly(true);
    }

    @Test
    void afterALossAllShardsAreToldAtOnce() {
        listener.onLoss = unblock::join;
        owning(SHARDS, group.join("a", listener));

        cutOff.set(true);
        scene.pass(ElectionScene.LEASE);

        await("each stop has begun", () -> listener.validWhenLost.size() == SHARDS);
    }

    @Test
    void aClosedClientKeepsAShardUntilItsStopHasReturned() {
        listener.onLoss = unblock::join;
        owning(SHARDS, group.join("a", listener));
        ShardGroup seenByOther = scene.client().shards("feed", SHARDS);

        Thread.startVirtualThread(client::close);

        await("each stop has begun", () -> listener.validWhenLost.size() == SHARDS);
        letPass(Duration.ofSeconds(2));
        assertThat(seenByOther.owners()).hasSize(SHARDS);
        unblock.complete(true);
        await("the shards are free", () -> seenByOther.owners().isEmpty());
    }

    @Test
    void aMemberThatIsCutOffLosesItsShardsAndRejoins() {
        ShardMember second = owning(SHARDS, joinSecond());
        ShardMember first = owning(3, group.join("a", listener));
        OwnedShard before = first.owned().get(0);
        cutOff.set(true);
        scene.pass(ElectionScene.LEASE);

        assertThat(first.shard(before.name())).isEmpty();
        assertThat(owning(SHARDS, second).shard(before.name()).orElseThrow().token())
                .isGreaterThan(before.token());
        await("the listener is told", () -> listener.validWhenLost.equals(List.of(false, false, false)));
        cutOff.set(false);
        owning(3, first);
    }

    @Test
    void aShardThatFailsToStartIsStoppedAndTriedAgain() {
        listener.onGain = () -> {
            listener.onGain = () -> {};
            throw new IllegalStateException("The first start fails.");
        };

        owning(SHARDS, group.join("a", listener));

        assertThat(listener.validWhenLost).containsExactly(true);
    }

    private List<String> members() {
        return client.lock("feed/members").inspect().holders().stream()
                .map(holder -> LockShardGroup.nameOf(holder.purpose()))
                .toList();
    }

    /** Lets time pass in steps that are short enough for the members to poll. */
    private void letPass(Duration time) {
        long end = scene.time.nanos() + time.toNanos();
        await("the time has passed", () -> {
            scene.time.advance(Duration.ofMillis(15));
            return scene.time.nanos() - end >= 0;
        });
    }

    @Test
    void aLoneMemberBacksOffWhileItsStartsFailAndThenRecovers() {
        listener.onGain = ShardGroupTest::failToStart;
        ShardMember member = group.join("a", listener);
        await("all starts have failed", () -> listener.validWhenLost.size() >= SHARDS);

        letPass(Duration.ofSeconds(20));

        assertThat(listener.validWhenLost).hasSizeLessThan(SHARDS + 7);
        listener.onGain = () -> {};
        owning(SHARDS, member);
    }

    private static void failToStart() {
        throw new IllegalStateException("planted");
    }

    @Test
    void aMemberThatCannotStartNewShardsKeepsItsRunningOnes() {
        ShardMember first = group.join("a", listener);
        ShardMember second = joinSecond();
        ShardMember third = scene.client().shards("feed", SHARDS).join("c", new Recorder());
        await(
                "each owns two",
                () -> Stream.of(first, second, third)
                        .allMatch(one -> one.owned().size() == 2));
        List<OwnedShard> working = first.owned();
        listener.onGain = ShardGroupTest::failToStart;

        scene.meanwhile(third::close);

        owning(4, second);
        assertThat(first.owned()).containsExactlyInAnyOrderElementsOf(working);
        listener.onGain = () -> {};
        await("the member has rejoined", () -> members().size() == 2);
    }

    @Test
    void aLostShardIsStoppedBeforeFurtherShardsAreStarted() {
        List<OwnedShard> started = new CopyOnWriteArrayList<>();
        List<Integer> startsBeforeStop = new CopyOnWriteArrayList<>();
        HeldShards held = new HeldShards(scene.time);
        ShardWorkers calls = new ListenerCalls(
                new ShardListener() {
                    @Override
                    public void gained(OwnedShard shard) {
                        started.add(shard);
                        unblock.join();
                    }

                    @Override
                    public void lost(OwnedShard shard) {
                        startsBeforeStop.add(started.size());
                    }
                },
                scene.time,
                new ShardWarnings(scene.time, ""));
        for (String shard : List.of("x", "y", "z")) {
            held.add(calls.newWork(
                    new OwnedShard(shard, client.lock(shard).tryAcquire().orElseThrow())));
        }
        await("a start is in progress", () -> started.size() == 1);

        started.get(0).hold().close();
        assertThat(held.trimTo(3)).isEqualTo(2);
        unblock.complete(true);

        await("the others have started", () -> started.size() == 3);
        assertThat(startsBeforeStop).containsExactly(1);
    }

    @Test
    void aMemberThatCrashesRepeatedlyCountsOnlyOnce() {
        ShardMember healthy = owning(SHARDS, group.join("a", listener));
        for (int run = 0; run < 3; run++) {
            AtomicBoolean crashed = new AtomicBoolean();
            ShardMember crashing = scene.client(() -> crashed.get() && !unblock.isDone())
                    .shards("feed", SHARDS)
                    .join("b", new Recorder());
            if (run == 0) {
                owning(3, crashing);
            } else {
                letPass(Duration.ofSeconds(5));
            }
            crashed.set(true);
        }

        assertThat(members()).containsExactlyInAnyOrder("a", "b");
        assertThat(healthy.owned()).hasSize(3);
        ShardMember repaired = joinSecond();
        scene.pass(ElectionScene.LEASE);
        owning(3, repaired);
    }

    @Test
    void aNamesakeOfALiveMemberJoinsAfterALease() {
        owning(SHARDS, joinSecond());
        ShardMember namesake = joinSecond();
        letPass(Duration.ofSeconds(2));

        scene.pass(ElectionScene.LEASE);

        owning(3, namesake);
    }

    @Test
    void membersWithOneNameInOneClientShareTheShards() {
        ShardMember first = group.join("a", listener);
        ShardMember second = group.join("a", listener);

        await("both own half", () -> first.owned().size() == 3 && second.owned().size() == 3);
    }

    @Test
    void aListenerMayCloseItsMember() {
        ShardMember member = owning(SHARDS, group.join("a", listener));
        listener.onLoss = member::close;

        member.close();

        assertThat(listener.validWhenLost).hasSize(SHARDS).containsOnly(true);
        assertThat(group.owners()).isEmpty();
    }

    @Test
    void closingTheClientStopsEveryShard() {
        ShardMember member = owning(SHARDS, group.join("a", listener));

        scene.meanwhile(client::close);
        scene.meanwhile(member::close);

        assertThat(listener.validWhenLost).hasSize(SHARDS);
    }

    @Test
    void aMemberPausesAfterARefusalAndThenRecovers() {
        ShardMember member = owning(SHARDS, group.join("a", listener));

        assertThat(scene.refuseReadsFor(Duration.ofSeconds(8))).isLessThan(4);

        owning(3, joinSecond());
        assertThat(member.owned()).hasSize(3);
    }

    @Test
    void aClosedClientCannotJoin() {
        scene.meanwhile(client::close);

        assertThatIllegalStateException().isThrownBy(() -> group.join("a", listener));
    }

    @Test
    void membersOnALogShareTheShards() {
        String address = "memory-log:" + UUID.randomUUID();
        LockerOptions options = LockerOptions.defaults().withLease(Duration.ofMinutes(5));
        try (Locker one = Locker.open(address, options);
                Locker other = Locker.open(address, options);
                ShardMember first = owning(SHARDS, one.shards("feed", SHARDS).join("a", listener))) {
            owning(3, other.shards("feed", SHARDS).join("b", new Recorder())).close();
            owning(SHARDS, first);
        }
    }

    @Test
    void invalidNamesAreRefusedAtOnce() {
        assertThatIllegalArgumentException().isThrownBy(() -> client.shards("feed", 0));
        assertThatIllegalArgumentException().isThrownBy(() -> client.shards("feed", List.of("x", "x")));
        assertThatIllegalArgumentException().isThrownBy(() -> client.shards("feed", List.of("x".repeat(5_000))));
        assertThatIllegalArgumentException().isThrownBy(() -> group.join(" ", listener));
    }
}
