package io.locker.versioned;

import static io.locker.versioned.VersionedScene.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.CarriedRecord;
import io.locker.protocol.LingerDeadlines;
import io.locker.protocol.LockOperation;
import io.locker.protocol.StoreLockClient;
import io.locker.protocol.StoreLockSettings;
import io.locker.protocol.TokenFloor;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.ChangeFeed;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.Swap;
import io.locker.spi.VersionedStore.Item;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.statemachine.StateMachineLimits;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import io.locker.testsupport.versioned.MeteredStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the adapter and the protocol make of the values in a feed. Each test decides when they arrive. */
final class CarriedValueTest {
    private static final String KEY = Keys.ofLock(NAME.value());
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);

    private final VersionedScene scene = new VersionedScene(Feature.CLOCK, Feature.VALUE_FEED);
    private final Client one = new Client("one");
    private final Client two = new Client("two");
    private final Client three = new Client("three");

    @Test
    void aWaiterTakesItsGrantWithoutARequestAndReleasesWithOne() {
        handOverToTwo();

        assertThat(two.receive(two.events.remove())).isZero();
        assertThat(two.holds()).isTrue();
        assertThat(two.release()).isEqualTo(1);
    }

    @Test
    void aClaimTellsTheHolderSoThatItsReleaseIsNotRefused() {
        handOverToTwoAheadOfThree();

        one.acquire();

        assertThat(two.receive(two.events.remove())).isZero();
        assertThat(two.release()).isEqualTo(1);
    }

    @Test
    void aClaimSparesTheHolderAReadIfTheFeedNamesOnlyKeys() {
        one.acquire();
        two.acquire();
        one.events.clear();
        three.relay.changed(KEY);

        three.acquire();

        assertThat(one.events).isEmpty();
    }

    @Test
    void aReleaseWaitsForTheClaimOfAClientThatTakesTurns() {
        takeTurnsUntilOneHolds();

        assertThat(one.release()).isZero();
        two.acquire();

        assertThat(one.receive(one.events.remove())).isEqualTo(1);
        two.receiveAll();
        assertThat(two.holds()).isTrue();
    }

    @Test
    void aReleaseWaitsOnlyBrieflyForAClaimThatDoesNotCome() {
        takeTurnsUntilOneHolds();
        one.release();

        scene.time.advance(Duration.ofMillis(2));

        assertThat(one.drive()).isEqualTo(1);
        assertThat(three.backend.read(NAME).isEmpty()).isTrue();
    }

    @Test
    void aReleaseDoesNotWaitUnlessAClaimFollowedTheLastGrant() {
        handOverToTwo();
        two.receiveAll();

        handBackToOne();

        assertThat(one.release()).isEqualTo(1);
    }

    @Test
    void aClientThatHasWaitedInVainDoesNotWaitAtItsNextTurn() {
        takeTurnsUntilOneHolds();
        scene.time.advance(Duration.ofMillis(2));
        handOnToTwo();

        handBackToOne();

        assertThat(one.release()).isEqualTo(1);
    }

    @Test
    void aSlowReadDoesNotLengthenTheWaitForAClaim() {
        takeTurnsUntilOneHolds();
        handOnToTwo();
        one.roundTrip = Duration.ofMillis(90);
        one.backend.read(NAME);
        one.roundTrip = Duration.ZERO;
        handBackToOne();
        assertThat(one.release()).isZero();

        scene.time.advance(Duration.ofMillis(2));

        assertThat(one.drive()).isEqualTo(1);
    }

    @Test
    void theWaitForAClaimTakesAtMostATenthOfTheRequestTimeout() {
        one.roundTrip = Duration.ofMillis(90);
        takeTurnsUntilOneHolds();
        assertThat(one.release()).isZero();

        scene.time.advance(REQUEST_TIMEOUT.dividedBy(10));

        assertThat(one.drive()).isEqualTo(1);
    }

    @Test
    void aSharedHoldAwaitsNoClaim() {
        takeTurnsUntilOneHolds();
        handOnToTwo();
        one.demand = Demand.of(LockMode.SHARED);

        handBackToOne();

        assertThat(one.release()).isEqualTo(1);
    }

    @Test
    void aValueWithoutAGrantDelaysNoRequest() {
        handOverToTwoAheadOfThree();
        one.acquire();
        LockRecord record = two.backend.read(NAME);
        two.backend.compareAndSet(
                new Swap(NAME, record.revision(), record.document(), Swap.Taken.NOTHING, Set.of(one.session)));
        one.receiveAll();

        one.protocol.want(new LockOperation.Withdraw(new ClaimId(one.session, one.claims)), one.now());

        assertThat(one.drive()).isEqualTo(1);
    }

    @Test
    void aGrantThatARestoreHasUndoneIsNotTaken() {
        one.acquire();
        two.acquire();
        Map<String, Item> backUp = scene.server.items();
        one.release();
        scene.server.restore(backUp);
        scene.time.advance(Duration.ofSeconds(4));
        two.drive();

        two.receive(two.events.remove());

        assertThat(two.holds()).isFalse();
    }

    @Test
    void aValueFromBeforeTheKeyWasDeletedEndsNoHoldAndSpoilsNoGuess() {
        handOverToTwo();
        Item old = two.events.remove();
        two.receive(old);
        two.release();
        Client deleter = new Client("deleter");
        deleter.backend.read(NAME);
        deleter.backend.close();
        assertThat(scene.server.items()).doesNotContainKey(KEY);
        scene.time.advance(Duration.ofSeconds(1));
        two.acquire();

        two.relay.written(old);

        assertThat(two.holds()).isTrue();
        assertThat(two.release()).isEqualTo(1);
    }

    @Test
    void anUnreadableValueCausesARead() {
        handOverToTwo();

        assertThat(two.receive(new Item(KEY, "locker 2 later", "version"))).isEqualTo(1);
        assertThat(two.holds()).isTrue();
    }

    private void handOverToTwo() {
        one.acquire();
        two.acquire();
        one.receiveAll();
        one.release();
    }

    private void handOverToTwoAheadOfThree() {
        one.acquire();
        two.acquire();
        three.acquire();
        one.receiveAll();
        one.release();
        two.receiveAll();
    }

    /** The first client has then claimed the lock right after handing it over, and a claim followed its last grant. */
    private void takeTurnsUntilOneHolds() {
        handOverToTwo();
        two.receiveAll();
        handBackToOne();
        handOnToTwo();
        handBackToOne();
    }

    private void handOnToTwo() {
        two.acquire();
        one.receiveAll();
        one.release();
        two.receiveAll();
        assertThat(two.holds()).isTrue();
    }

    private void handBackToOne() {
        one.acquire();
        two.receiveAll();
        two.release();
        one.receiveAll();
        assertThat(one.holds()).isTrue();
    }

    /** A client on the test's thread. Its actions return the number of requests that they took. */
    private final class Client implements WakeListener {
        private final Queue<Item> events = new ArrayDeque<>();
        private final String session;
        private final MeteredStore store;
        private final StoreBackend backend;
        private final StoreLockClient protocol;
        private ChangeFeed.Listener relay = new HeldBack(events);
        private Duration roundTrip = Duration.ZERO;
        private Demand demand = Demand.exclusive();
        private long claims;

        Client(String session) {
            this.session = session;
            store = new MeteredStore(new ForwardingVersionedStore(scene.connect()) {
                @Override
                public Optional<Item> get(String key, Duration timeout) {
                    scene.time.advance(roundTrip);
                    return super.get(key, timeout);
                }

                @Override
                public Optional<String> put(Put put, Duration timeout) {
                    scene.time.advance(roundTrip);
                    return super.put(put, timeout);
                }

                @Override
                public Optional<ChangeFeed> changeFeed() {
                    return super.changeFeed().map(feed -> (subscriber, listener) -> {
                        relay = listener;
                        return feed.subscribe(subscriber, new HeldBack(events));
                    });
                }
            });
            backend =
                    CallerThreadBackend.open(store, new OpenRequest(scene.request.uri(), REQUEST_TIMEOUT, scene.time));
            StoreLockSettings settings = StoreLockSettings.of(
                            backend.capabilities().lookAgain().toNanos(), StateMachineLimits.defaults())
                    .with(backend.profile());
            protocol = new StoreLockClient(NAME, settings, new LingerDeadlines(), new TokenFloor(false), now());
            backend.sessions().open(new NewSession(session, Duration.ofHours(1), ""), this);
        }

        private long now() {
            return scene.time.nanos();
        }

        boolean holds() {
            return !protocol.held().isEmpty();
        }

        void acquire() {
            Claim claim = Claim.of(new ClaimId(session, ++claims), demand, ClaimOrigin.NONE);
            protocol.want(new LockOperation.Acquire(claim, LockOperation.WaitMode.QUEUE), now());
            drive();
        }

        long release() {
            protocol.want(new LockOperation.Release(new ClaimId(session, claims), 0), now());
            return drive();
        }

        long receive(Item item) {
            relay.written(item);
            return drive();
        }

        void receiveAll() {
            while (!events.isEmpty()) {
                receive(events.remove());
            }
        }

        long drive() {
            store.drain();
            for (BackendRequest next = protocol.next(now()); next != null; next = protocol.next(now())) {
                protocol.answer(send(next), now());
            }
            return store.drain().requests();
        }

        private BackendResponse send(BackendRequest request) {
            if (request instanceof BackendRequest.Post post) {
                return new BackendResponse.CurrentRecord(backend.post(NAME, post.requests(), post.wake()));
            }
            if (request instanceof BackendRequest.Write write) {
                return new BackendResponse.Written(backend.compareAndSet(write.swap()));
            }
            if (request instanceof BackendRequest.FindDeadSessions check) {
                return new BackendResponse.DeadSessions(backend.sessions().bury(check.suspects()));
            }
            return new BackendResponse.CurrentRecord(backend.read(NAME));
        }

        @Override
        public void wake(LockName name) {
            gap();
        }

        @Override
        public void wake(LockName name, LockRecord written, boolean hasInbox) {
            protocol.wake(session, new CarriedRecord(written, hasInbox), now());
        }

        @Override
        public void wakeBeforeInbox(LockName name, LockRecord written) {
            protocol.wake(session, new CarriedRecord(written, CarriedRecord.Inbox.FOLLOWS), now());
        }

        @Override
        public void gap() {
            protocol.wake(session, now());
        }
    }

    private record HeldBack(Queue<Item> events) implements ChangeFeed.Listener {
        @Override
        public void written(Item item) {
            events.add(item);
        }

        @Override
        public void changed(String key) {
            throw new AssertionError("This feed carries values.");
        }

        @Override
        public void gap() {}
    }
}
