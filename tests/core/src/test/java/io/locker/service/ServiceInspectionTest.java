package io.locker.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.service.ServiceCall.InspectLock;
import io.locker.spi.Capabilities;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.service.MemoryService;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** How a client asks a service for many locks. */
final class ServiceInspectionTest {
    private static final List<LockName> NAMES = IntStream.range(100, 200)
            .mapToObj(number -> new LockName("orders/" + number))
            .toList();

    @AutoClose
    private final MemoryService service = new MemoryService(TimeSource.system());

    /** The number of inspections in each message that had any. */
    private final List<Long> sent = new CopyOnWriteArrayList<>();

    private final List<LockName> asked = new CopyOnWriteArrayList<>();
    private final List<Integer> listLimits = new CopyOnWriteArrayList<>();
    private volatile String denied = "";
    private volatile boolean isSilent;
    private volatile boolean hasLargeLocks;

    private Locker client(Duration timeout) {
        return Locker.using(
                new ObservedService(),
                LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(timeout));
    }

    @Test
    void theRequestsTravelTogetherButNotAllAtOnce() throws Exception {
        try (Locker locker = client(Await.EVENTUALLY);
                Hold hold = locker.lock("orders/150").acquire()) {
            List<LockInfo> locks = locker.inspectAll(NAMES);

            assertThat(locks).extracting(LockInfo::name).isEqualTo(NAMES);
            assertThat(locks)
                    .filteredOn(lock -> !lock.isFree())
                    .extracting(LockInfo::name)
                    .containsExactly(hold.name());
            assertThat(sent).containsExactly(32L, 32L, 32L, 4L);
        }
    }

    @Test
    void aRefusalNamesItsLockAndSlowsNoLaterCall() {
        try (Locker locker = client(Await.EVENTUALLY)) {
            denied = "orders/140";
            assertThatThrownBy(() -> locker.statusOf(NAMES))
                    .isInstanceOf(NotPermittedException.class)
                    .hasMessageContaining("name=orders/140");

            denied = "";
            sent.clear();
            assertThat(locker.statusOf(NAMES)).hasSameSizeAs(NAMES);
            assertThat(sent).containsExactly(32L, 32L, 32L, 4L);
        }
    }

    @Test
    void locksWhoseResponsesTogetherEndTheConnectionAreReadOneByOne() {
        try (Locker locker = client(Await.EVENTUALLY)) {
            hasLargeLocks = true;

            assertThat(locker.inspectAll(NAMES)).extracting(LockInfo::name).isEqualTo(NAMES);
        }
    }

    /** With a greater limit, a server that filters by a user's rules may leave gaps in its page. */
    @Test
    void aListingNeverAsksForMoreNamesThanAServiceListsAtOnce() {
        try (Locker locker = client(Await.EVENTUALLY)) {
            assertThat(locker.names("", "", 5_000)).isEmpty();

            assertThat(listLimits).containsExactly(1_000);
        }
    }

    @Test
    void theFirstUnansweredRequestEndsTheCall() {
        try (Locker hasty = client(Duration.ofMillis(200))) {
            isSilent = true;

            assertThatThrownBy(() -> hasty.inspectAll(NAMES))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("name=orders/100");

            assertThat(asked).isSubsetOf(NAMES.subList(0, 32));
        }
    }

    private final class ObservedService implements ServiceConnector {
        private final ServiceConnector target = service.open();

        @Override
        public ServiceConnection connect(ServiceListener listener) {
            ServiceConnection connection = target.connect(listener);
            return new ServiceConnection() {
                @Override
                public void send(List<ServiceCall> calls) {
                    long inspections =
                            calls.stream().filter(InspectLock.class::isInstance).count();
                    if (inspections > 0) {
                        sent.add(inspections);
                    }
                    if (inspections > 1 && hasLargeLocks) {
                        service.endConnections();
                    } else {
                        calls.forEach(call -> forward(call, connection, listener));
                    }
                }

                @Override
                public void close() {
                    connection.close();
                }
            };
        }

        private void forward(ServiceCall call, ServiceConnection connection, ServiceListener listener) {
            if (call instanceof InspectLock look) {
                asked.add(look.name());
            } else if (call instanceof ServiceCall.ListNames list) {
                listLimits.add(list.limit());
            }
            if (call instanceof InspectLock look && look.name().value().equals(denied)) {
                listener.heard(List.of(new ServiceMessage.Failed(look.id(), new NotPermittedException("No.", null))));
            } else if (!isSilent) {
                connection.send(List.of(call));
            }
        }

        @Override
        public Capabilities capabilities() {
            return target.capabilities();
        }

        @Override
        public void close() {
            target.close();
        }
    }
}
