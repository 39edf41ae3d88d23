package io.locker.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Context;
import io.locker.api.BackendUnavailableException;
import io.locker.etcd.EtcdException.Kind;
import io.locker.etcd.EtcdRequests.KeyRange;
import io.locker.etcd.EtcdTransport.Target;
import io.locker.etcd.proto.RangeResponse;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.hosts.HostAddress;
import io.locker.memory.VirtualTime;
import io.locker.spi.HostPort;
import io.locker.testkit.Await;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which connection a request takes, and what is known of a request that fails. */
@Tag("ci")
final class EtcdTransportTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final VirtualTime time = new VirtualTime();
    private final FaultProxy proxy =
            new FaultProxy(TestServers.shared(EtcdLaunchConfig.PLAIN).port());
    private final EtcdTransport transport = new EtcdTransport(null, TIMEOUT, time);

    @AfterEach
    void close() {
        transport.close();
        proxy.close();
    }

    private RangeResponse read(int port, long deadline) throws EtcdException {
        Target target = new Target(HostAddress.of(new HostPort("127.0.0.1", port)), "");
        return transport.call(target, EtcdMethods.RANGE, EtcdRequests.range(KeyRange.only("/absent")), deadline);
    }

    private Future<RangeResponse> startRead(int port, Duration timeout) {
        long deadline = time.nanos() + timeout.toNanos();
        FutureTask<RangeResponse> call = new FutureTask<>(() -> read(port, deadline));
        DaemonThreads.start("caller", call);
        return call;
    }

    private void assertReads() throws Exception {
        assertThat(Await.get(startRead(proxy.port(), TIMEOUT)).hasHeader()).isTrue();
    }

    private static void assertFails(Future<?> call, Kind kind, String sentence) {
        assertThatThrownBy(() -> Await.get(call))
                .cause()
                .hasMessageContaining(sentence)
                .isInstanceOfSatisfying(
                        EtcdException.class, e -> assertThat(e.kind()).isEqualTo(kind));
    }

    private void letTimeOut(Future<?> call) {
        Await.until("the timeout", () -> {
            time.advance(Duration.ofSeconds(1));
            return call.isDone();
        });
    }

    @Test
    void requestsShareAConnectionUntilItHasBeenIdleForLong() throws Exception {
        Future<RangeResponse> concurrent = startRead(proxy.port(), TIMEOUT);
        assertReads();
        assertThat(Await.get(concurrent).hasHeader()).isTrue();
        assertThat(proxy.connections()).isEqualTo(1);

        proxy.freezeWhatIsThere();
        time.advance(Duration.ofMinutes(1));

        assertReads();
    }

    @Test
    void aTimeoutLeavesTheOutcomeUnknownAndRetiresTheConnection() throws Exception {
        assertReads();
        proxy.freezeWhatIsThere();

        assertThatThrownBy(() -> read(proxy.port(), time.nanos()))
                .isInstanceOfSatisfying(
                        EtcdException.class, e -> assertThat(e.kind()).isEqualTo(Kind.UNKNOWN));

        assertReads();
    }

    @Test
    void aMemberThatNeverAnswersTheHandshakeHasAcceptedNothing() {
        proxy.freeze();
        Future<RangeResponse> call = startRead(proxy.port(), Duration.ofHours(1));

        letTimeOut(call);

        assertFails(call, Kind.NOT_ACCEPTED, "No etcd member can be reached");
    }

    @Test
    void aCallerWhoseOwnGrpcRequestWasCancelledStillGetsItsResponse() throws Exception {
        assertReads();
        Context.CancellableContext cancelled = Context.current().withCancellation();
        cancelled.close();

        RangeResponse response = cancelled.call(() -> read(proxy.port(), time.nanos() + TIMEOUT.toNanos()));

        assertThat(response.hasHeader()).isTrue();
    }

    @Test
    void closingEndsTheRequestsInFlightAndRefusesLaterOnes() throws Exception {
        assertReads();
        proxy.freeze();
        Future<RangeResponse> call = startRead(proxy.port(), TIMEOUT);

        transport.close();

        Await.until("the request has ended", call::isDone);
        assertThatThrownBy(() -> read(proxy.port(), time.nanos()))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("is closed");
    }
}
