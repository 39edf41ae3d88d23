package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockMode;
import io.locker.protocol.ProgressWorld.Bug;
import io.locker.protocol.ProgressWorld.Store;
import io.locker.protocol.ProgressWorld.Tally;
import io.locker.statemachine.Demand;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The promise of progress and its cost, as checks of simulated worlds. Each returns what it has measured, or throws an
 * {@link AssertionError}. Times are in simulated milliseconds.
 *
 * <p>The checks of fairness use clients that acquire in a loop, and are all equally far from a store, between 1 and 20
 * ms. With 4 clients, each must get at least 90 % as many holds as the most successful one; with 16 or 32 clients, at
 * least 80 %. With four clients that are 1 ms away, each claim must be queued within 250 ms.
 */
enum ProgressCheck {
    /** Each client makes one call, whose time is up before its first poll. */
    DEAD_HOLDER_IS_PASSED {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            try (ProgressWorld world = worlds.get()) {
                world.threads.execute(() -> {
                    world.open(1, Duration.ofSeconds(1)).acquire(EXCLUSIVE, PATIENT);
                    while (!world.threads.isStopped()) {
                        world.open(5, Duration.ofHours(1)).use(EXCLUSIVE, 30, WORK);
                        world.pause(200);
                    }
                });
                assertThat(world.run(1_000).holds())
                        .as("holds during the lease")
                        .isZero();
                return atLeast(1, (double) world.run(4_000).holds(), "holds after the lease");
            }
        }
    },
    TIMED_WAITERS_GET_HALF {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            double timed = (double) crowd(worlds, 16, 5, EXCLUSIVE, 200).holds();
            return atLeast(
                    0.5,
                    timed / (double) crowd(worlds, 16, 5, EXCLUSIVE, PATIENT).holds(),
                    "timed over patient holds");
        }
    },
    /** A waiter's time is up after four round trips. */
    TIMED_WAITERS_GO_ON_IN_A_SLOW_STORE {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            try (ProgressWorld world = worlds.get()) {
                world.repeat(16, 50, client -> {
                    world.pause(20);
                    client.use(EXCLUSIVE, 200, WORK);
                });
                return atLeast(60, (double) world.run(60_000).holds(), "holds in a minute");
            }
        }
    },
    FOUR_CLIENTS_SHARE_EQUALLY {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            return atLeast(0.9, fairness(worlds, 4, 2), "fewest over most holds");
        }
    },
    SIXTEEN_CLIENTS_SHARE_EQUALLY {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            return atLeast(0.8, fairness(worlds, 16, 2), "fewest over most holds");
        }
    },
    THIRTY_TWO_CLIENTS_SHARE_EQUALLY {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            return atLeast(0.8, fairness(worlds, 32, 2), "fewest over most holds");
        }
    },
    EMPTY_HOLDS_ARE_SHARED_EQUALLY {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            return atLeast(0.8, fairness(worlds, 2, 0), "fewest over most holds");
        }
    },
    /** Later claims can pass a claim only until it has its place in the queue. */
    EVERY_CLAIM_IS_QUEUED_SOON {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            try (ProgressWorld world = worlds.get()) {
                List<ProgressClient> clients = world.repeat(4, 1, client -> client.use(EXCLUSIVE, PATIENT, 2));
                world.run(5_000);
                long longest = summarize(clients, ProgressClient::longestMillisOutsideQueue)
                        .getMax();
                return atMost(250, (double) longest, "milliseconds until a claim is queued");
            }
        }
    },
    DISTANT_WRITER_PASSES_READERS {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            return distantWait(worlds, EXCLUSIVE, SHARED);
        }
    },
    DISTANT_READER_JOINS_READERS {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            return distantWait(worlds, SHARED, SHARED);
        }
    },
    DISTANT_WRITER_PASSES_A_BUSY_ONE {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            return distantWait(worlds, EXCLUSIVE, EXCLUSIVE);
        }
    },
    DISTANT_WRITER_JOINS_A_BUSY_QUEUE {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            try (ProgressWorld world = worlds.get()) {
                world.repeat(16, 5, client -> client.use(EXCLUSIVE, PATIENT, WORK));
                world.run(2_000);
                return awaitDistantGrant(world, EXCLUSIVE);
            }
        }
    },
    /** The busy client wins every write, so no conflict makes it read again. */
    DISTANT_WRITER_PASSES_A_BUSY_ONE_AFTER_A_STALL {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            try (ProgressWorld world = worlds.get()) {
                world.repeat(1, 5, client -> client.use(EXCLUSIVE, PATIENT, WORK));
                world.run(200);
                world.stallNextRead(1_500);
                world.run(2_500);
                return awaitDistantGrant(world, EXCLUSIVE);
            }
        }
    },
    /** A distant client dies as soon as it has knocked. */
    DEAD_CLIENT_STOPS_NOBODY {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            try (ProgressWorld world = worlds.get()) {
                world.killClientsThatKnock();
                world.repeat(1, 1, client -> client.use(EXCLUSIVE, PATIENT, WORK));
                world.run(100);
                world.threads.execute(() -> world.open(40, Duration.ofHours(1)).use(EXCLUSIVE, PATIENT, WORK));
                world.run(3_000);
                assertThat(world.hasKnock()).as("a knock is left").isFalse();
                return atLeast(10, (double) world.run(500).holds(), "holds in half a second");
            }
        }
    },
    LOCK_IS_BACK_WITH_THE_STORE {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            try (ProgressWorld world = worlds.get()) {
                world.repeat(4, 5, client -> client.use(EXCLUSIVE, PATIENT, WORK));
                world.run(500);
                world.setDown(true);
                world.run(world.random.between(1_000, 17_000));
                world.setDown(false);
                return atLeast(1, (double) world.run(2_000).holds(), "holds within two seconds");
            }
        }
    },
    /** A hundred clients want the lock at once, and their requests make the store slow. Needs a feed. */
    BURST_ON_A_BUSY_STORE_IS_CHEAP {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            try (ProgressWorld world = worlds.get()) {
                world.limitRequestsPerSecond(300);
                world.threads.execute(() -> world.open(0, Duration.ofHours(1)).use(EXCLUSIVE, PATIENT, 5_000));
                world.run(100);
                for (int i = 0; i < 100; i++) {
                    world.threads.execute(() -> {
                        ProgressClient client = world.open(1, Duration.ofHours(1));
                        while (!client.use(EXCLUSIVE, 10 * PATIENT, WORK)) {
                            world.pause(200);
                        }
                    });
                }
                Tally tally = world.run(PATIENT);
                assertThat(tally.holds()).as("holds").isEqualTo(100);
                return atMost(50, tally.requestsPerHold(), "requests for a hold");
            }
        }
    },
    HAND_OVER_IS_QUICK {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            return atMost(25, crowd(worlds, 4, 1, EXCLUSIVE, PATIENT).gapMillis(), "milliseconds between holds");
        }
    },
    HAND_OVER_IS_CHEAP {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            return atMost(12, crowd(worlds, 32, 1, EXCLUSIVE, PATIENT).requestsPerHold(), "requests for a hold");
        }
    },
    /** Each client claims the lock again as soon as it has handed it over. */
    TAKING_TURNS_IS_CHEAP {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            try (ProgressWorld world = worlds.get()) {
                world.repeat(4, 20, client -> client.use(EXCLUSIVE, PATIENT, 2));
                world.run(2_000);
                return atMost(7, world.run(20_000).requestsPerHold(), "requests for a hold");
            }
        }
    },
    /** One client acquires without a pause, and another about once a second. */
    RARE_VISITOR_IS_CHEAP {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            try (ProgressWorld world = worlds.get()) {
                world.repeat(1, 2, client -> client.use(EXCLUSIVE, PATIENT, 0));
                double alone = (double) world.run(5_000).holds();
                world.repeat(1, 2, client -> {
                    client.use(EXCLUSIVE, PATIENT, 0);
                    world.pause(1_000);
                });
                return atLeast(0.65, (double) world.run(5_000).holds() / alone, "share of the holds that remain");
            }
        }
    },
    /** All readers release at the same moment. */
    LEAVING_TOGETHER_IS_CHEAP {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            try (ProgressWorld world = worlds.get()) {
                int readers = 32;
                AtomicInteger holding = new AtomicInteger();
                CompletableFuture<Boolean> done = new CompletableFuture<>();
                for (int i = 0; i < readers; i++) {
                    world.threads.execute(() -> {
                        ProgressClient client = world.open(5, Duration.ofHours(1));
                        assertThat(client.acquire(SHARED, PATIENT)).isTrue();
                        holding.incrementAndGet();
                        world.threads.block(done);
                        client.release();
                        holding.decrementAndGet();
                    });
                }
                world.run(PATIENT);
                assertThat(holding).hasValue(readers);
                done.complete(true);
                double requests = (double) world.run(PATIENT).requests();
                assertThat(holding).hasValue(0);
                return atMost(13, requests / readers, "requests for a release");
            }
        }
    },
    READERS_ARE_CHEAP {
        @Override
        double run(Supplier<ProgressWorld> worlds) {
            return atMost(12, crowd(worlds, 32, 1, SHARED, PATIENT).requestsPerHold(), "requests for a hold");
        }
    };

    private static final Demand EXCLUSIVE = Demand.exclusive();
    private static final Demand SHARED = Demand.of(LockMode.SHARED);
    private static final long PATIENT = 60_000;
    private static final long WORK = 5;
    private static final int MAX_WAIT = 4_000;

    abstract double run(Supplier<ProgressWorld> worlds);

    double run(long seed, Store store, Bug bug) {
        return run(() -> new ProgressWorld(seed, store, bug));
    }

    /** Measures a crowd after a first hold has let its queue form. */
    private static Tally crowd(Supplier<ProgressWorld> worlds, int size, long roundTrip, Demand demand, long wait) {
        try (ProgressWorld world = worlds.get()) {
            world.threads.execute(() -> world.open(0, Duration.ofHours(1)).use(EXCLUSIVE, PATIENT, 300));
            world.repeat(size, roundTrip, client -> {
                world.pause(20);
                client.use(demand, wait, WORK);
            });
            world.run(demand.isExclusive() ? 2_500 : 1_000);
            return world.run(demand.isExclusive() ? 4_000 : 1_000);
        }
    }

    private static double distantWait(Supplier<ProgressWorld> worlds, Demand distant, Demand near) {
        try (ProgressWorld world = worlds.get()) {
            world.repeat(near.isExclusive() ? 1 : 12, 1, client -> {
                client.use(near, PATIENT, near.isExclusive() ? WORK : 20);
                world.pause(near.isExclusive() ? 0 : 40);
            });
            world.run(200);
            return awaitDistantGrant(world, distant);
        }
    }

    private static double awaitDistantGrant(ProgressWorld world, Demand demand) {
        AtomicBoolean granted = new AtomicBoolean();
        long roundTrip = world.random.between(20, 100);
        world.threads.execute(
                () -> granted.set(world.open(roundTrip, Duration.ofHours(1)).acquire(demand, PATIENT)));
        int waited = 0;
        for (; !granted.get() && waited <= MAX_WAIT; waited += 50) {
            world.run(50);
        }
        return atMost(MAX_WAIT, waited, "milliseconds until the grant");
    }

    /** Returns the fewest holds of a client over the most. All are equally far away, and acquire without a pause. */
    private static double fairness(Supplier<ProgressWorld> worlds, int size, long work) {
        try (ProgressWorld world = worlds.get()) {
            long roundTrip = world.random.between(1, 20);
            List<ProgressClient> clients =
                    world.repeat(size, roundTrip, client -> client.use(EXCLUSIVE, PATIENT, work));
            while (summarize(clients, ProgressClient::holds).getSum() < 1_000 + 20L * size) {
                assertThat(world.run(2_000).holds()).as("holds in two seconds").isPositive();
            }
            LongSummaryStatistics holds = summarize(clients, ProgressClient::holds);
            return (double) holds.getMin() / (double) holds.getMax();
        }
    }

    private static LongSummaryStatistics summarize(List<ProgressClient> clients, ToLongFunction<ProgressClient> value) {
        return clients.stream().mapToLong(value).summaryStatistics();
    }

    private static double atLeast(double least, double measured, String what) {
        assertThat(measured).as(what).isGreaterThanOrEqualTo(least);
        return measured;
    }

    private static double atMost(double most, double measured, String what) {
        assertThat(measured).as(what).isLessThanOrEqualTo(most);
        return measured;
    }
}
