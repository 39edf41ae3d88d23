package io.locker.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.OwnedShard;
import io.locker.api.ShardGroup;
import io.locker.api.ShardMember;
import io.locker.election.ElectionScene;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A member that runs a body for each of its shards. */
@Timeout(180)
@Tag("ci")
class ShardBodiesTest {
    private static final int SHARDS = 6;

    private final ElectionScene scene = new ElectionScene();
    private final AtomicBoolean cutOff = new AtomicBoolean();
    private final Locker client = scene.client(cutOff::get);
    private final ShardGroup group = client.shards("feed", SHARDS);
    private final ShardGroup ofOther = scene.client().shards("feed", SHARDS);
    private final Set<String> interrupted = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();

    @AfterEach
    void close() {
        mayEnd.complete(true);
        cutOff.set(false);
        scene.close();
        scene.time.advance(ElectionScene.LEASE);
    }

    private static void workUntilInterrupted(OwnedShard shard) throws InterruptedException {
        new CountDownLatch(1).await();
    }

    private void stopSlowly(OwnedShard shard) {
        try {
            workUntilInterrupted(shard);
        } catch (InterruptedException e) {
            interrupted.add(shard.name());
            mayEnd.join();
        }
    }

    private void await(String what, BooleanSupplier condition) {
        ElectionScene.await(what, () -> {
            scene.time.advance(Duration.ofMillis(5));
            return condition.getAsBoolean();
        });
    }

    private void letPass(Duration time) {
        long end = scene.time.nanos() + time.toNanos();
        await("the time has passed", () -> {
            scene.time.advance(Duration.ofMillis(15));
            return scene.time.nanos() - end >= 0;
        });
    }

    private ShardMember owning(int count, ShardMember member) {
        await(member + " owns " + count, () -> member.owned().size() == count);
        return member;
    }

    @Test
    void aShardMovesOnlyWhenItsBodyHasEnded() {
        scene.keepAlive(client);
        owning(SHARDS, group.join("a", this::stopSlowly));
        ShardMember second = ofOther.join("b", ShardBodiesTest::workUntilInterrupted);
        await("the surplus is stopping", () -> interrupted.size() == 3);

        scene.pass(ElectionScene.LEASE.multipliedBy(2));

        assertThat(ofOther.owners().values()).hasSize(SHARDS).containsOnly("a");
        mayEnd.complete(true);
        assertThat(owning(3, second).owned()).map(OwnedShard::name).hasSameElementsAs(interrupted);
    }

    @Test
    void aLossInterruptsAllBodiesAndTheMemberRejoins() {
        ShardMember member = owning(SHARDS, group.join("a", this::stopSlowly));

        cutOff.set(true);
        scene.pass(ElectionScene.LEASE);

        await("all bodies are stopping", () -> interrupted.size() == SHARDS);
        assertThat(member.owned()).isEmpty();
        cutOff.set(false);
        mayEnd.complete(true);
        owning(SHARDS, member);
    }

    @Test
    void closeGivesUpOnBodiesButKeepsTheirShards() {
        scene.keepAlive(client);
        ShardMember member = owning(SHARDS, group.join("a", this::stopSlowly));
        Thread closing = Thread.ofPlatform().start(member::close);
        await("all bodies are stopping", () -> interrupted.size() == SHARDS);

        scene.pass(ElectionScene.LEASE.plusSeconds(30));
        await("close has returned", () -> !closing.isAlive());

        assertThat(ofOther.owners()).hasSize(SHARDS);
        mayEnd.complete(true);
        await("the shards are free", () -> ofOther.owners().isEmpty());
    }

    @Test
    void aBodyMayCloseItsMember() {
        CompletableFuture<ShardMember> member = new CompletableFuture<>();
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        member.complete(group.join("a", _ -> {
            member.join().close();
            closed.complete(true);
        }));

        await("the member has left", () -> closed.isDone() && ofOther.owners().isEmpty());
    }

    @Test
    void aBodyThatKeepsFailingBacksOffAndThenRecovers() {
        AtomicInteger failures = new AtomicInteger();
        ShardMember member = group.join("a", shard -> {
            if (!mayEnd.isDone()) {
                failures.incrementAndGet();
                throw new IllegalStateException("planted");
            }
            workUntilInterrupted(shard);
        });
        await("all starts have failed", () -> failures.get() >= SHARDS);

        letPass(Duration.ofSeconds(20));

        assertThat(failures).hasValueLessThan(SHARDS + 7);
        mayEnd.complete(true);
        owning(SHARDS, member);
    }

    @Test
    void aMemberWhoseBodiesFailLeavesItsQuotaToTheOthers() {
        group.join("a", _ -> {
            throw new IllegalStateException("planted");
        });

        owning(SHARDS, ofOther.join("b", ShardBodiesTest::workUntilInterrupted));
    }

    @Test
    void aShardWhoseBodyReturnsIsStartedAgain() {
        AtomicInteger runs = new AtomicInteger();
        client.shards("one", 1).join("a", _ -> runs.incrementAndGet());

        await("the body has run again", () -> runs.get() > 3);
    }
}
