package io.locker.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.Ticket;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendUri;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Hands a lock to a waiter, while the inbox has a claim that neither the holder nor that waiter has seen. The clients'
 * clock stands still, so they send no heartbeat and never poll.
 */
final class ZooKeeperHandOverTest {
    private static final String NAME = "orders";

    private final ZooKeeperTestStore place = ZooKeeperTestStore.shared();
    private final int port = TestServers.shared(ZooKeeperLaunchConfig.PLAIN).port();
    private final RequestLimitingProxy holderProxy = new RequestLimitingProxy(port);
    private final RequestLimitingProxy waiterProxy = new RequestLimitingProxy(port);
    private final Locker holder = open(holderProxy.port());
    private final Locker waiter = open(waiterProxy.port());
    private final Locker latecomer = open(port);
    private Hold firstHold;
    private Ticket waiterTicket;
    private Future<Hold> latecomerHold;

    ZooKeeperHandOverTest() throws IOException {}

    private Locker open(int at) {
        ZooKeeperAddress address =
                ZooKeeperAddress.of(BackendUri.parse("zookeeper://127.0.0.1:" + at + place.path()), null);
        return Locker.using(
                ZooKeeperBackend.open(address, Await.SOON, new VirtualTime(), true),
                LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withTime(new VirtualTime()));
    }

    @BeforeEach
    void queue() throws Exception {
        Hold earlier = latecomer.lock(NAME).tryAcquire().orElseThrow();
        Ticket holderTicket = holder.lock(NAME).takeTicket();
        waiterTicket = waiter.lock(NAME).takeTicket();
        earlier.release();
        firstHold = Await.get(holderTicket.onTurn());
        latecomerHold = latecomer.lock(NAME).acquireAsync();
        Await.until(
                "the latecomer has posted its claim",
                () -> latecomer.lock(NAME).inspect().waiters().size() == 2);
    }

    @AfterEach
    void close() throws IOException {
        holderProxy.allowAll();
        waiterProxy.allowAll();
        try (place;
                holderProxy;
                waiterProxy;
                holder;
                waiter) {
            latecomer.close();
        }
    }

    @Test
    void aHandOverTakesTwoRoundTrips() throws Exception {
        holderProxy.allowOnly(1);
        waiterProxy.allowOnly(1);

        var _ = firstHold.releaseAsync();

        assertThat(Await.get(waiterTicket.onTurn()).token()).isGreaterThan(firstHold.token());
    }

    @Test
    void theNextHolderLearnsOfAnUnseenClaimWithoutAWrite() throws Exception {
        int before = writes();
        CompletableFuture<Boolean> wanted = new CompletableFuture<>();

        firstHold.release();
        Hold secondHold = Await.get(waiterTicket.onTurn());
        secondHold.onContended(() -> wanted.complete(true));
        Await.get(wanted);
        secondHold.release();

        assertThat(Await.get(latecomerHold).token()).isGreaterThan(secondHold.token());
        assertThat(writes() - before).isEqualTo(2);
    }

    /** Every transaction writes the clock once. */
    private int writes() throws Exception {
        return place.client().exists(place.path() + "/clock", false).getVersion();
    }
}
