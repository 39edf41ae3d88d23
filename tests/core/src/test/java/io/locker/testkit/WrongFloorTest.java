package io.locker.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.RepeatedTest;

/** Checks that the contract of versioned stores finds a floor that was read before the lock's key existed. */
final class WrongFloorTest {
    @RepeatedTest(10)
    void theContractFindsAFloorThatIsReadTooEarly() throws Exception {
        MemoryVersionedServer server = new MemoryVersionedServer(TimeSource.system(), Feature.CLOCK);
        VersionedBackendTests contract = new VersionedBackendTests() {
            @Override
            VersionedStoreSubject createSubject() {
                return time -> new ReusesTheFloor(server.connect(time));
            }
        };
        contract.openStore();

        assertThatThrownBy(contract::revisionsRiseIfTheCreationOfAKeyIsDelayed)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("the revision after the deleted ones");
    }

    /** Returns the floor that the client read when it opened, until the client writes the floor. */
    private static final class ReusesTheFloor extends ForwardingVersionedStore {
        private Optional<Item> floor = Optional.empty();

        ReusesTheFloor(VersionedStore target) {
            super(target);
        }

        @Override
        public Optional<Item> get(String key, Duration timeout) {
            if (!key.equals("f")) {
                return super.get(key, timeout);
            }
            floor = floor.or(() -> super.get(key, timeout));
            return floor;
        }

        @Override
        public Optional<String> put(Put put, Duration timeout) {
            floor = floor.filter(known -> !put.key().equals("f"));
            return super.put(put, timeout);
        }
    }
}
