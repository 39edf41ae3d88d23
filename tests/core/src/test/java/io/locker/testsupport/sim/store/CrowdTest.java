package io.locker.testsupport.sim.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LingerDeadlines;
import io.locker.protocol.LockOperation;
import io.locker.protocol.StoreLockClient;
import io.locker.protocol.StoreLockSettings;
import io.locker.protocol.TokenFloor;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.statemachine.StateMachineLimits;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A hundred clients that arrive at one lock at the same moment: how many round trips it takes until each has a place.
 */
@Tag("alone")
@Tag("ci")
final class CrowdTest {
    private static final int CLIENTS = 100;
    private static final LockName NAME = new LockName("crowded");
    private static final StoreLockSettings SETTINGS =
            StoreLockSettings.of(EventScheduler.SECOND, StateMachineLimits.defaults());

    /** One process with one caller, which lets go as soon as it has the lock. */
    private static final class Arriving {
        final Crowd crowd;
        final int number;
        final ClaimId id;
        final StoreLockClient lockClient =
                new StoreLockClient(NAME, SETTINGS, new LingerDeadlines(), new TokenFloor(true), 0);
        boolean placed;
        boolean done;
        int trips;

        Arriving(Crowd crowd, int number) {
            this.crowd = crowd;
            this.number = number;
            id = new ClaimId(SessionIdFormat.session(number, 1), 1);
        }

        void arrive() {
            Claim claim = Claim.of(id, Demand.exclusive(), ClaimOrigin.NONE);
            lockClient.want(new LockOperation.Acquire(claim, LockOperation.WaitMode.QUEUE), crowd.timeline.now());
            pump();
        }

        void pump() {
            BackendRequest request = lockClient.next(crowd.timeline.now());
            hear();
            if (request != null) {
                trips += placed ? 0 : 1;
                crowd.timeline.after(crowd.oneWay(), () -> {
                    BackendResponse response = crowd.store.handle(request, number);
                    crowd.timeline.after(crowd.oneWay(), () -> sees(response));
                });
            }
        }

        private void sees(BackendResponse response) {
            lockClient.answer(response, crowd.timeline.now());
            hear();
            pump();
        }

        private void hear() {
            for (ClaimUpdate update : lockClient.updates()) {
                placed |= update instanceof ClaimUpdate.Queued || update instanceof ClaimUpdate.Granted;
                if (update instanceof ClaimUpdate.Granted) {
                    lockClient.want(new LockOperation.Release(id, 0), crowd.timeline.now());
                }
                done |= update instanceof ClaimUpdate.Released;
            }
        }
    }

    /** The store, the network, and all who arrive. */
    private static final class Crowd implements StoreWriteChecker.CheckContext {
        final EventScheduler timeline = new EventScheduler();
        final SeededRandom dice;
        final SimStore store;
        final List<Arriving> arriving = new ArrayList<>();

        Crowd(long seed) {
            dice = new SeededRandom(seed);
            StoreCharacteristics rules = new StoreCharacteristics(
                    StoreCharacteristics.Revisions.CLOCK,
                    StoreCharacteristics.Liveness.ROW,
                    true,
                    false,
                    EnumSet.noneOf(PlantedBug.class));
            store = new SimStore(
                    new StoreBugs(rules, timeline, dice.split()),
                    new StoreClock(timeline, 0),
                    new Trace(timeline, false),
                    new StoreWriteChecker(this, false),
                    this::wake);
            for (int i = 0; i < CLIENTS; i++) {
                arriving.add(new Arriving(this, i));
                store.sessions().open(new NewSession(SessionIdFormat.session(i, 1), Duration.ofHours(1), ""));
            }
        }

        /** From 100 microseconds to 1 millisecond. */
        long oneWay() {
            return dice.between(100, 1_000) * EventScheduler.MICRO;
        }

        private void wake(String session, LockName name) {
            Arriving whom = arriving.get(SessionIdFormat.processOf(session));
            timeline.after(oneWay(), () -> {
                whom.lockClient.wake(session, timeline.now());
                whom.pump();
            });
        }

        @Override
        public boolean isAlive(String session) {
            return true;
        }

        @Override
        public long now() {
            return timeline.now();
        }

        @Override
        public void changed(ObservedLockState book) {
            // Only the ledger's own checks count here.
        }

        @Override
        public void broken(long token) {
            throw new IllegalStateException("Nobody breaks anything here. token=" + token);
        }
    }

    private static void checkTrips(Crowd crowd) {
        List<Integer> trips =
                crowd.arriving.stream().map(one -> one.trips).sorted().toList();
        System.out.println("clients=" + CLIENTS + " roundTrips=" + trips.get(CLIENTS / 2) + " at the median, most="
                + trips.get(CLIENTS - 1));
        assertThat(crowd.arriving).allMatch(one -> one.placed);
        assertThat(trips.get(CLIENTS / 2)).as("round trips %s", trips).isLessThanOrEqualTo(3);
    }

    @Nested
    class OnALockThatIsHeld {

        @ParameterizedTest
        @ValueSource(longs = {1, 2, 3})
        void haveTheirPlacesAfterFewRoundTrips(long seed) {
            Crowd crowd = new Crowd(seed);
            StoreLockClient holder =
                    new StoreLockClient(NAME, SETTINGS, new LingerDeadlines(), new TokenFloor(true), 0);
            ClaimId id = new ClaimId(SessionIdFormat.session(CLIENTS, 1), 1);
            holder.want(
                    new LockOperation.Acquire(
                            Claim.of(id, Demand.exclusive(), ClaimOrigin.NONE), LockOperation.WaitMode.QUEUE),
                    0);
            ask(crowd, holder);

            crowd.arriving.forEach(Arriving::arrive);
            crowd.timeline.runUntil(EventScheduler.SECOND / 2);

            checkTrips(crowd);
            holder.want(new LockOperation.Release(id, 0), crowd.timeline.now());
            ask(crowd, holder);
            assertThat(holder.updates()).anyMatch(ClaimUpdate.Released.class::isInstance);
            crowd.timeline.runUntil(10 * EventScheduler.SECOND);
            assertThat(crowd.arriving).allMatch(one -> one.done);
            assertThat(crowd.store.records()).isEmpty();
        }

        private static void ask(Crowd crowd, StoreLockClient holder) {
            long now = crowd.timeline.now();
            for (BackendRequest request = holder.next(now); request != null; request = holder.next(now)) {
                holder.answer(crowd.store.handle(request, CLIENTS), now);
            }
        }
    }

    @Nested
    class OnALockThatIsFree {

        @ParameterizedTest
        @ValueSource(longs = {4, 5, 6})
        void haveTheirPlacesAfterFewRoundTrips(long seed) {
            Crowd crowd = new Crowd(seed);

            crowd.arriving.forEach(Arriving::arrive);
            crowd.timeline.runUntil(10 * EventScheduler.SECOND);

            checkTrips(crowd);
            assertThat(crowd.arriving).allMatch(one -> one.done);
            assertThat(crowd.store.records()).isEmpty();
        }
    }
}
