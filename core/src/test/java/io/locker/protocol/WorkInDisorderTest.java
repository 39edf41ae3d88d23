package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.SwapResult;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.statemachine.StateMachineLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Claims with work in several processes, with a store whose answers get lost and to which requests come late: no work
 * is done twice, and what owners are told is so.
 */
@Tag("ci")
class WorkInDisorderTest {
    private static final int RUNS = 300;
    private static final int STEPS = 400;
    private static final LockName NAME = new LockName("counter");
    private static final long SECOND = 1_000_000_000L;

    @Test
    void workIsAppliedAtMostOnceAndReportedTruthfully() {
        Counts all = new Counts();
        for (long seed = 1; seed <= RUNS; seed++) {
            World world = new World(seed, all);
            world.run();
            assertThat(world.faults).as("seed=" + seed).isEmpty();
        }
        assertThat(all.settled).isGreaterThan(RUNS);
        assertThat(all.unknown).isGreaterThan(RUNS / 10);
    }

    /** What happened, so that a run in which nothing does is noticed. */
    private static final class Counts {
        private int settled;
        private int unknown;
    }

    /** One run from a seed. */
    private static final class World {
        private final Random random;
        private final Counts counts;
        private final List<LocalProcess> processes = new ArrayList<>();
        private final List<BackendRequest> late = new ArrayList<>();
        private final Map<ClaimId, Integer> done = new HashMap<>();
        private final Map<ClaimId, ClaimUpdate> ends = new HashMap<>();
        private final List<String> faults = new ArrayList<>();
        private final Set<String> dead = new TreeSet<>();
        private long now = SECOND;
        private boolean calm;

        private long revision;
        private @Nullable String document;
        private final List<InboxEntry> inbox = new ArrayList<>();
        private long entries;

        World(long seed, Counts counts) {
            random = new Random(seed);
            this.counts = counts;
            for (int number = 0; number < 3; number++) {
                processes.add(new LocalProcess(this, "p" + number));
            }
        }

        boolean chance(int percent) {
            return !calm && random.nextInt(100) < percent;
        }

        void run() {
            for (int step = 0; step < STEPS; step++) {
                now += random.nextInt(50_000_000);
                processes.get(random.nextInt(processes.size())).step();
                if (!late.isEmpty() && chance(10)) {
                    answer(late.remove(random.nextInt(late.size())));
                }
            }
            late.forEach(this::answer);
            calm = true;
            processes.get(0).lockClient.removeDeadClaims(now);
            for (int step = 0; step < 400; step++) {
                now += SECOND / 4;
                processes.forEach(LocalProcess::step);
            }
            judge();
        }

        private void judge() {
            for (LocalProcess process : processes) {
                for (ClaimId claim : process.asked) {
                    judge(claim, ends.get(claim), done.getOrDefault(claim, 0));
                }
            }
            if (!record().isEmpty()) {
                faults.add("left=" + record());
            }
        }

        private void judge(ClaimId claim, @Nullable ClaimUpdate end, int times) {
            boolean isUntouched = end instanceof ClaimUpdate.Failed failed
                    && failed.why().effect() == LockException.Effect.NOTHING_CHANGED;
            boolean isDone = end instanceof ClaimUpdate.Settled || end instanceof ClaimUpdate.Granted;
            int most = end == null || isUntouched ? 0 : 1;
            if (end == null || times > most || (isDone && times == 0)) {
                faults.add(claim + " times=" + times + " end=" + end);
            }
            counts.settled += end instanceof ClaimUpdate.Settled ? 1 : 0;
            counts.unknown += end instanceof ClaimUpdate.Failed && !isUntouched ? 1 : 0;
        }

        /** Somebody does the work of a claim. */
        void does(ClaimId claim) {
            done.merge(claim, 1, Integer::sum);
        }

        private LockRecord record() {
            return new LockRecord(document == null ? 0 : revision, 0, document, inbox, now / 1_000);
        }

        BackendResponse answer(BackendRequest ask) {
            if (ask instanceof BackendRequest.Write write) {
                boolean applied = write.swap().expected() == record().revision()
                        && write.swap().taken().fits(inbox);
                if (applied) {
                    inbox.removeIf(entry -> write.swap().taken().ids().contains(entry.id()));
                    revision++;
                    document = write.swap().document();
                }
                return new BackendResponse.Written(new SwapResult(applied, record()));
            }
            if (ask instanceof BackendRequest.FindDeadSessions find) {
                Set<String> found = new TreeSet<>(find.suspects());
                found.retainAll(dead);
                return new BackendResponse.DeadSessions(found);
            }
            if (ask instanceof BackendRequest.Post post) {
                post.requests().forEach(request -> inbox.add(new InboxEntry(Long.toString(++entries), request)));
            }
            return new BackendResponse.CurrentRecord(record());
        }
    }

    /** A process whose callers hand in work, and do that of others when they hold the lock. */
    private static final class LocalProcess {
        private final World world;
        private final String name;
        private final StoreLockClient lockClient = new StoreLockClient(
                NAME,
                StoreLockSettings.of(SECOND, StateMachineLimits.defaults()),
                new LingerDeadlines(),
                new TokenFloor(true),
                0);
        private final List<ClaimId> asked = new ArrayList<>();
        private final Set<ClaimId> waiting = new TreeSet<>();
        private final Map<ClaimId, String> results = new HashMap<>();
        private @Nullable ClaimId holder;
        private int session = 1;

        LocalProcess(World world, String name) {
            this.world = world;
            this.name = name;
        }

        void step() {
            if (world.chance(15)) {
                acquire();
            } else if (!waiting.isEmpty() && world.chance(4)) {
                ClaimId leaver = waiting.iterator().next();
                lockClient.want(new LockOperation.Withdraw(leaver, world.chance(50)), world.now);
            } else if (holder == null && world.chance(1)) {
                endSession();
            }
            hear();
            BackendRequest ask = lockClient.next(world.now);
            hear();
            if (ask != null) {
                lockClient.answer(answer(ask), world.now);
                hear();
            }
        }

        private void acquire() {
            ClaimId id = new ClaimId(name + "s" + session, asked.size() + 1L);
            asked.add(id);
            waiting.add(id);
            Claim claim = new Claim(id, Demand.exclusive(), ClaimOrigin.NONE, "work of " + id, List.of());
            lockClient.want(new LockOperation.Acquire(claim, LockOperation.WaitMode.QUEUE), world.now);
        }

        private void endSession() {
            String ended = name + "s" + session;
            session++;
            world.dead.add(ended);
            lockClient.sessionEnded(ended, new BackendUnavailableException("The session ended.", null));
        }

        private BackendResponse answer(BackendRequest ask) {
            if (world.chance(5)) {
                return new BackendResponse.Failed(new BackendUnavailableException("Nobody there.", null));
            }
            if (world.chance(5)) {
                world.late.add(ask);
                return new BackendResponse.Failed(new OutcomeUnknownException("It may come later.", null));
            }
            BackendResponse answer = world.answer(ask);
            return world.chance(5)
                    ? new BackendResponse.Failed(new OutcomeUnknownException("The answer got lost.", null))
                    : answer;
        }

        private void hear() {
            for (ClaimUpdate update : lockClient.updates()) {
                ClaimId id = update.id();
                if (update instanceof ClaimUpdate.Done) {
                    lockClient.want(new LockOperation.Release(id, 0), world.now);
                } else if (update instanceof ClaimUpdate.Released) {
                    holder = null;
                } else if (update instanceof ClaimUpdate.Failed && id.equals(holder)) {
                    lockClient.want(new LockOperation.Settle(id, results, false), world.now);
                } else if (!(update instanceof ClaimUpdate.Queued || update instanceof ClaimUpdate.Contended)
                        && waiting.remove(id)) {
                    world.ends.put(id, update);
                    if (update instanceof ClaimUpdate.Granted) {
                        holds(id);
                    }
                }
            }
        }

        private void holds(ClaimId id) {
            holder = id;
            world.does(id);
            results.clear();
            for (Claim other : lockClient.waitingWork()) {
                world.does(other.id());
                results.put(other.id(), "done by " + id);
            }
            lockClient.want(new LockOperation.Settle(id, results, false), world.now);
        }
    }
}
