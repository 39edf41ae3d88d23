package io.locker.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.MetadataUtils;
import io.locker.server.remote.ScriptedServer;
import io.locker.testkit.Await;
import io.locker.wire.GrpcMetadataKeys;
import io.locker.wire.proto.LocksGrpc;
import io.locker.wire.proto.Proto;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clients that connect during an election, as a client in another language would. */
@Tag("ci")
final class ClientsDuringElectionTest {
    private static final Duration LONGEST_HOLD = Duration.ofSeconds(1);

    private final ScriptedServer core = new ScriptedServer();
    private final GrpcEndpoint endpoint = core.serve();
    private final ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", endpoint.port())
            .usePlaintext()
            .build();

    @BeforeEach
    void choose() {
        core.choose();
    }

    @AfterEach
    void end() throws InterruptedException {
        assertThat(channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS)).isTrue();
        endpoint.close();
    }

    /** A client that waits for the welcome message, and records how its stream ends. */
    private static final class Client implements ClientResponseObserver<Proto.Calls, Proto.Words> {
        private final CompletableFuture<Proto.Welcome> welcome = new CompletableFuture<>();
        private final CompletableFuture<Status> ended = new CompletableFuture<>();
        private @Nullable ClientCallStreamObserver<Proto.Calls> calls;

        Client(ManagedChannel channel, @Nullable String patience) {
            Metadata headers = new Metadata();
            if (patience != null) {
                headers.put(GrpcMetadataKeys.PATIENCE, patience);
            }
            LocksGrpc.newStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                    .session(this);
        }

        void leave() {
            if (calls != null) {
                calls.cancel("Enough.", null);
            }
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<Proto.Calls> stream) {
            calls = stream;
        }

        @Override
        public void onNext(Proto.Words frame) {
            welcome.complete(frame.getWords(0).getWelcome());
        }

        @Override
        public void onError(Throwable why) {
            ended.complete(Status.fromThrowable(why));
        }

        @Override
        public void onCompleted() {
            ended.complete(Status.OK);
        }
    }

    @Test
    void clientsAreAcceptedByTheElectedNode() throws Exception {
        Client client = new Client(channel, "60000");
        Await.until("it is there", () -> core.guests().size() == 1);
        core.chosen(sink -> {});

        assertThat(Await.get(client.welcome).getServer()).isEqualTo("scripted");
        assertThat(client.ended).isNotDone();
    }

    @Test
    void clientsAreRefusedWhenTheirWaitTimesOut() throws Exception {
        long begin = System.nanoTime();
        Client client = new Client(channel, "200");

        assertThat(Await.get(client.ended).getDescription()).isEqualTo("This node is not the leader.");
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(Duration.ofMillis(200));
        assertThat(core.guests()).hasSize(2);
    }

    @Test
    void clientsWaitForASecondAtMost() throws Exception {
        long begin = System.nanoTime();
        Client client = new Client(channel, Long.toString(Long.MAX_VALUE));

        assertThat(Await.get(client.ended).getDescription()).isEqualTo("This node is not the leader.");
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(LONGEST_HOLD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "soon"})
    void clientsAreRefusedAtOnceUnlessTheyAskToWait(String patience) throws Exception {
        long begin = System.nanoTime();
        Client client = new Client(channel, patience.isEmpty() ? null : patience);

        assertThat(Await.get(client.ended).getDescription()).isEqualTo("This node is not the leader.");
        assertThat(core.guests()).hasSize(1);
        Await.inTime(begin, Duration.ofSeconds(10), "from the question to the answer");
    }

    @Test
    void clientsThatHaveDisconnectedAreNotAccepted() {
        Client client = new Client(channel, "60000");
        Await.until("it is there", () -> core.guests().size() == 1);
        client.leave();
        Await.until("it has left", client.ended::isDone);
        core.chosen(sink -> {});

        Await.until(
                "nobody is here",
                () -> core.guests().size() == 2 && core.lastGuest().timesClosed() == 1);
    }
}
