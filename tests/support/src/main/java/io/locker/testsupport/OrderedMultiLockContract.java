package io.locker.testsupport;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.MultiHold;
import io.locker.api.Release;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code multiLocks=ordered} does on a backend that otherwise grants a multi-lock in one step. */
public abstract class OrderedMultiLockContract {
    private static final String ORDERED = "multiLocks=ordered";
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.EVENTUALLY);

    private final List<Locker> clients = new ArrayList<>();
    private String address = "";

    /** Constructor for subclasses to call. */
    protected OrderedMultiLockContract() {}

    /** {@return the address of a backend in which no lock is in use} */
    protected abstract String newAddress();

    @BeforeEach
    final void chooseAddress() {
        address = newAddress();
    }

    @AfterEach
    final void closeClients() {
        clients.forEach(Locker::close);
    }

    private Locker client() {
        return open(address);
    }

    private Locker client(String parameter) {
        return open(address + (address.contains("?") ? "&" : "?") + parameter);
    }

    private Locker open(String at) {
        Locker client = Locker.open(at, PATIENT);
        clients.add(client);
        return client;
    }

    @Test
    final void onlyTheClientWithTheParameterLacksAtomicMultiLocks() {
        Locker ordered = client(ORDERED);
        Locker usual = client();

        assertThat(usual.capabilities().has(Capability.ATOMIC_MULTI)).isTrue();
        assertThat(ordered.capabilities()).isEqualTo(usual.capabilities().without(Capability.ATOMIC_MULTI));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "true", "atomic"})
    final void anyOtherValueIsRefused(String value) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> client("multiLocks=" + value))
                .withMessageStartingWith("The parameter multiLocks accepts only the value ordered;")
                .withMessageEndingWith(" multiLocks=" + value);
    }

    @Test
    final void nestedLocksFinishBesideAMultiLock() throws Exception {
        Locker nesting = client(ORDERED);
        Locker other = client(ORDERED);
        FutureTask<Release> both =
                new FutureTask<>(() -> other.all("a", "b").acquire().release());

        try (Hold outer = nesting.lock("a").acquire()) {
            new Thread(both).start();
            Await.until(
                    "the multi-lock waits",
                    () -> !nesting.lock("a").inspect().waiters().isEmpty());

            try (Hold inner = nesting.lock("b").acquire(within(Await.SOON))) {
                assertThat(outer.isValid() && inner.isValid()).isTrue();
            }
        }

        assertThat(Await.get(both)).isEqualTo(Release.RELEASED);
    }

    @Test
    final void twoThousandNamesAreTakenAndReleased() throws Exception {
        Locker client = client(ORDERED);
        Locker other = client();
        String[] rows = IntStream.range(0, 2_000).mapToObj(row -> "rows/" + row).toArray(String[]::new);

        MultiHold hold = client.all(rows).acquire();

        assertThat(hold.holds()).hasSize(rows.length).allMatch(Hold::isValid);
        assertThat(other.all("rows/0", "rows/999").tryAcquire()).isEmpty();
        assertThat(hold.release()).isEqualTo(Release.RELEASED);
        assertThat(other.names("rows/", "", 1)).isEmpty();
    }
}
