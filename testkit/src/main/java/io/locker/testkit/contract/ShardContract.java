package io.locker.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.OwnedShard;
import io.locker.api.ShardGroup;
import io.locker.api.ShardListener;
import io.locker.api.ShardMember;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import io.locker.testkit.contract.LockSubject.Client;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Shards are spread evenly, and move no more than necessary. */
abstract class ShardContract extends ContractPart {
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final List<Boolean> startedAlone = new CopyOnWriteArrayList<>();

    @BeforeEach
    void needsAQueue() {
        fixture().requires(Capability.FIFO);
    }

    private ShardGroup groupOf(Client client) {
        return client.locker().shards(fixture().name(), 7);
    }

    private ShardMember join(String member) {
        return join(member, () -> {});
    }

    private ShardMember join(String member, Runnable beforeStart) {
        return groupOf(fixture().client(member)).join(member, new ShardListener() {
            @Override
            public void gained(OwnedShard shard) {
                beforeStart.run();
                startedAlone.add(running.add(shard.name()));
            }

            @Override
            public void lost(OwnedShard shard) {
                running.remove(shard.name());
            }
        });
    }

    @Test
    void shardsMoveToANewMemberAndBack() {
        try (ShardMember alice = join("alice")) {
            Await.until("alice owns all", () -> alice.owned().size() == 7);
            try (ShardMember bob = join("bob")) {
                Await.until("bob owns his share", () -> bob.owned().size() == 3);
                assertThat(alice.owned()).hasSize(4);
            }
            Await.until("alice owns all again", () -> alice.owned().size() == 7);
        }
        assertThat(startedAlone).hasSize(7 + 3 + 3).containsOnly(true);
        assertThat(running).isEmpty();
    }

    @Test
    void aMemberThatCannotStartShardsLeavesThemToTheOthers() {
        AtomicInteger attempts = new AtomicInteger();
        try (ShardMember alice = join("alice")) {
            Await.until("alice owns all", () -> alice.owned().size() == 7);
            try (ShardMember broken = join("broken", () -> {
                attempts.incrementAndGet();
                throw new IllegalStateException("planted");
            })) {
                Await.until("the broken member has tried", () -> attempts.get() > 0);

                Await.until("alice owns all again", () -> alice.owned().size() == 7);
                assertThat(broken.owned()).isEmpty();
            }
        }
    }

    @Test
    void aSlowStartDoesNotDelayTheHandOverOfOtherShards() {
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        ShardGroup group = groupOf(fixture().client("looks"));
        try (ShardMember alice = join("alice", started::join)) {
            try {
                Await.until("alice has locked all", () -> group.owners().size() == 7);
                try (ShardMember bob = join("bob")) {
                    // Sooner than the listener's time limit, at which alice would release everything.
                    Await.until(
                            Await.SOON, "bob owns his share", () -> bob.owned().size() == 3);
                    started.complete(true);
                    Await.until("alice owns the rest", () -> alice.owned().size() == 4);
                    assertThat(startedAlone).hasSize(7).containsOnly(true);
                }
            } finally {
                started.complete(true);
            }
        }
    }
}
