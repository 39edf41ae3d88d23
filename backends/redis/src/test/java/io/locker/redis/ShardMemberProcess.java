package io.locker.redis;

import io.locker.Locker;
import io.locker.api.OwnedShard;
import io.locker.api.ShardListener;
import io.locker.api.ShardMember;
import io.locker.internal.concurrent.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A member that reports its shards on standard output until its input ends. It prints {@code gained} when it starts a
 * shard, and {@code lost} when it hands one over, each with the shard, the token and a time. Between them,
 * {@code valid} lines say until when the hold is certain to be valid.
 */
final class ShardMemberProcess implements ShardListener {
    static final int SHARDS = 1_000;
    static final Duration LEASE = Duration.ofSeconds(10);

    public static void main(String[] args) throws IOException {
        try (Locker locker = Locker.open(args[0], RedisTestStore.LONG_LEASE);
                ShardMember member =
                        locker.shards("feed", SHARDS).withLease(LEASE).join(args[1], new ShardMemberProcess())) {
            var _ = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("report"))
                    .scheduleWithFixedDelay(() -> report(member), 0, 500, TimeUnit.MILLISECONDS);
            System.in.readAllBytes();
        }
    }

    private static void report(ShardMember member) {
        for (OwnedShard shard : member.owned()) {
            long now = System.nanoTime();
            long remaining = shard.hold().remaining().toNanos();
            if (remaining > 0) {
                print("valid", shard, now + remaining);
            }
        }
        System.out.println("threads " + Thread.activeCount());
    }

    @Override
    public void gained(OwnedShard shard) {
        print("gained", shard, System.nanoTime());
    }

    @Override
    public void lost(OwnedShard shard) {
        long now = System.nanoTime();
        if (shard.hold().isValid()) {
            print("lost", shard, now);
        }
    }

    private static void print(String event, OwnedShard shard, long nanos) {
        System.out.println(event + " " + shard.name() + " " + shard.token() + " " + nanos);
    }
}
