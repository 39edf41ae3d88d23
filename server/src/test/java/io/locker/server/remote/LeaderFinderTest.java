package io.locker.server.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.server.engine.NotServingException;
import io.locker.server.grpc.GrpcEndpoint;
import io.locker.service.ServiceCall.ExecuteCommand;
import io.locker.service.ServiceConnector;
import io.locker.service.ServiceConnector.ServiceConnection;
import io.locker.statemachine.Command;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests how a client finds the leader, and what it reports if no node serves. */
@Isolated("it measures how long a client looks for a leader")
@Tag("ci")
final class LeaderFinderTest {
    private final ScriptedServer core = new ScriptedServer();
    private final GrpcEndpoint endpoint = core.serve();
    private final ScriptedServer other = new ScriptedServer();
    private final GrpcEndpoint otherEndpoint = other.serve();
    private final RecordingServiceListener listener = new RecordingServiceListener();

    @AfterEach
    void end() {
        endpoint.close();
        otherEndpoint.close();
    }

    private void answers(ServiceConnector service) {
        ServiceConnection connection = service.connect(listener);
        connection.send(List.of(new ExecuteCommand(1, new Command.Heartbeat("s"))));
        assertThat(listener.message(0)).isNotNull();
    }

    private static void refused(String address, String sentence) {
        assertThatThrownBy(() -> RemoteTestSupport.open(address, Duration.ofSeconds(2)))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageStartingWith(sentence);
    }

    @Test
    void aNodeThatIsDownIsSkipped() {
        try (ServiceConnector service =
                RemoteTestSupport.open(RemoteTestSupport.at(TestServers.freePort(), endpoint.port()))) {
            answers(service);
        }
    }

    @Test
    void aNodeThatDoesNotRespondIsSkipped() {
        try (FaultProxy proxy = new FaultProxy(otherEndpoint.port())) {
            proxy.freeze();
            String address = RemoteTestSupport.at(proxy.port(), endpoint.port());
            try (ServiceConnector service = RemoteTestSupport.open(address, Duration.ofSeconds(2))) {
                answers(service);
            }
        }
    }

    @Test
    void aSilentNodeIsSkippedQuicklyEvenWithALongTimeout() throws ExecutionException {
        try (FaultProxy proxy = new FaultProxy(otherEndpoint.port())) {
            proxy.freeze();
            String address = RemoteTestSupport.at(proxy.port(), endpoint.port());
            try (ServiceConnector service = Await.get(
                    CompletableFuture.supplyAsync(() -> RemoteTestSupport.open(address, Duration.ofMinutes(10))))) {
                answers(service);
            }
        }
    }

    /** A follower with an outdated token file behaves like this. */
    @Test
    void aSingleNodeThatRefusesTheUserIsSkipped() {
        core.onConnect(sink -> {
            throw new NotPermittedException("You are not known.", null);
        });
        try (ServiceConnector service =
                RemoteTestSupport.open(RemoteTestSupport.at(endpoint.port(), otherEndpoint.port()))) {
            answers(service);
        }
    }

    @Test
    void aRedirectToTheLeaderIsFollowed() {
        core.onConnect(sink -> sink.end(
                new BackendUnavailableException("Another node leads.", null),
                Optional.of("127.0.0.1:" + otherEndpoint.port())));
        try (ServiceConnector service = RemoteTestSupport.open(RemoteTestSupport.at(endpoint.port()))) {
            answers(service);

            assertThat(other.guests()).hasSize(1);
        }
    }

    @Test
    void theNodeThatServedLastIsAskedFirst() {
        core.onConnect(sink -> sink.end(
                new BackendUnavailableException("Another node leads.", null),
                Optional.of("127.0.0.1:" + otherEndpoint.port())));
        try (ServiceConnector service = RemoteTestSupport.open(RemoteTestSupport.at(endpoint.port()))) {
            answers(service);
            other.lastGuest().sink().end(new BackendUnavailableException("Enough.", null), Optional.empty());
            assertThat(listener.end()).isNotNull();
            int askedBefore = core.guests().size();
            long begin = System.nanoTime();
            service.connect(new RecordingServiceListener());

            Await.inTime(begin, Duration.ofMillis(400), "the answer, before the next node is asked too");
            assertThat(core.guests()).hasSize(askedBefore);
            assertThat(other.guests()).hasSize(2);
        }
    }

    @Test
    void aRedirectLoopEnds() {
        core.onConnect(sink -> sink.end(
                new BackendUnavailableException("Not I.", null), Optional.of("127.0.0.1:" + otherEndpoint.port())));
        other.onConnect(sink ->
                sink.end(new BackendUnavailableException("Nor I.", null), Optional.of("127.0.0.1:" + endpoint.port())));

        refused(
                RemoteTestSupport.at(endpoint.port()),
                "The Locker server is temporarily unavailable. address=127.0.0.1:");
    }

    @Test
    void aMalformedRedirectIsNotFollowed() {
        core.onConnect(
                sink -> sink.end(new BackendUnavailableException("Not I.", null), Optional.of("http://leader/")));

        refused(
                RemoteTestSupport.at(endpoint.port()),
                "The Locker server is temporarily unavailable. address=127.0.0.1:");
    }

    @Test
    void anotherNodeIsFoundWhenOneIsGone() {
        try (ServiceConnector service =
                RemoteTestSupport.open(RemoteTestSupport.at(endpoint.port(), otherEndpoint.port()))) {
            answers(service);
            endpoint.stop(Duration.ofSeconds(1), Optional.empty());
            assertThat(listener.end()).hasMessageEndingWith("detail=This node is stopping.");
            service.connect(new RecordingServiceListener());

            assertThat(other.guests()).hasSize(1);
        }
    }

    @Nested
    class WhileNobodyLeads {
        /** The length of the election; shorter than a node lets a client with this timeout wait. */
        private static final Duration CHOICE = Duration.ofMillis(300);

        private final long begin = System.nanoTime();

        /**
         * Opens a backend during an election; fails if the machine paused for longer than a node lets a client wait.
         */
        private ServiceConnector opened(String address, Runnable chosen) throws ExecutionException {
            CompletableFuture<ServiceConnector> opened =
                    CompletableFuture.supplyAsync(() -> RemoteTestSupport.open(address, RemoteTestSupport.TIMEOUT));
            Await.until("the client is there", () -> !core.guests().isEmpty());
            Await.letPass(CHOICE);
            chosen.run();
            ServiceConnector service = Await.get(opened);
            if (core.guests().size() > 2) {
                Await.withinLease(begin, Duration.ofSeconds(1), "the choice, for which a node holds a client");
            }
            Await.inTime(begin, Duration.ofMillis(900), "from the question to the answer");
            return service;
        }

        @Test
        void theClientWaitsAtANodeUntilThatNodeServes() throws ExecutionException {
            core.choose();
            try (ServiceConnector service =
                    opened(RemoteTestSupport.at(endpoint.port()), () -> core.chosen(sink -> {}))) {
                answers(service);

                assertThat(core.guests()).hasSize(2);
            }
        }

        @Test
        void theClientWaitsAtANodeUntilTheLeaderIsKnown() throws ExecutionException {
            core.choose();
            Runnable chosen = () -> core.chosen(sink -> {
                throw new NotServingException(
                        "This node is not the leader.", Optional.of("127.0.0.1:" + otherEndpoint.port()));
            });
            try (ServiceConnector service = opened(RemoteTestSupport.at(endpoint.port()), chosen)) {
                answers(service);

                assertThat(core.guests()).hasSize(2);
                assertThat(other.guests()).hasSize(1);
            }
        }

        @Test
        void aNodeThatRefusesTheUserDoesNotEndTheSearch() throws ExecutionException {
            other.onConnect(sink -> {
                throw new NotPermittedException("You are not known.", null);
            });
            core.onConnect(sink -> sink.end(new BackendUnavailableException("Not yet.", null), Optional.empty()));
            String both = RemoteTestSupport.at(otherEndpoint.port(), endpoint.port());
            CompletableFuture<ServiceConnector> opened =
                    CompletableFuture.supplyAsync(() -> RemoteTestSupport.open(both, Duration.ofMinutes(1)));
            Await.until("the third round", () -> core.guests().size() >= 3);

            core.onConnect(sink -> {});

            try (ServiceConnector service = Await.get(opened)) {
                answers(service);
            }
        }

        @Test
        void aClientWithAShortTimeoutIsToldThatThereIsNoLeader() {
            core.choose();

            Throwable why = catchThrowable(() -> RemoteTestSupport.open(RemoteTestSupport.at(endpoint.port()), CHOICE));
            if (String.valueOf(why).contains("No response arrived in time.")) {
                throw new Await.OutOfTime("The refusal did not arrive in time. atMost=" + CHOICE, why);
            }
            assertThat(why)
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageStartingWith("The Locker server is temporarily unavailable. address=127.0.0.1:")
                    .hasMessageEndingWith("detail=This node is not the leader.");
        }

        @Test
        void afterTheMaximumWaitTheClientTriesTheNextNode() {
            core.choose();
            String both = RemoteTestSupport.at(endpoint.port(), otherEndpoint.port());
            try (ServiceConnector service = RemoteTestSupport.open(both)) {
                answers(service);

                assertThat(other.guests()).hasSize(1);
            }
        }

        @Test
        void aStoppingNodeReleasesItsWaitingClients() {
            core.choose();
            CompletableFuture<ServiceConnector> opened =
                    CompletableFuture.supplyAsync(() -> RemoteTestSupport.open(RemoteTestSupport.at(endpoint.port())));
            Await.until("the client is there", () -> !core.guests().isEmpty());
            long stopped = System.nanoTime();
            endpoint.stop(Duration.ofSeconds(10), Optional.empty());

            assertThatThrownBy(() -> Await.get(opened))
                    .hasCauseInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("detail=This node is stopping.");
            Await.inTime(stopped, Duration.ofMillis(800), "from the end of the node to that of the question");
        }
    }

    @Nested
    class ErrorMessages {

        @Test
        void aClosedPortIsReported() {
            refused(
                    RemoteTestSupport.at(TestServers.freePort()),
                    "The Locker server cannot be reached. address=127.0.0.1:");
        }

        @Test
        void anUnknownHostIsReported() {
            refused(
                    "locker://nowhere.invalid",
                    "The Locker server cannot be reached. address=nowhere.invalid:7420 detail=");
        }

        @Test
        void aRefusalOfTheClientIsReported() {
            core.onConnect(sink -> {
                throw new NotPermittedException("You are not known.", null);
            });

            refused(
                    RemoteTestSupport.at(endpoint.port(), TestServers.freePort()),
                    "The Locker server denies this user access. address=127.0.0.1:");
        }

        @Test
        void anotherKindOfServerIsReported() throws IOException {
            try (ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
                CompletableFuture<?> _ = CompletableFuture.runAsync(() -> answerAsHttp(socket));

                refused(
                        RemoteTestSupport.at(socket.getLocalPort()),
                        "The Locker server cannot be reached. address=127.0.0.1:");
            }
        }

        private static void answerAsHttp(ServerSocket socket) {
            try (Socket client = socket.accept()) {
                client.getOutputStream()
                        .write("HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n"
                                .getBytes(StandardCharsets.US_ASCII));
                client.getInputStream().read();
                client.getInputStream().skipNBytes(Integer.MAX_VALUE);
            } catch (IOException e) {
                // The client has gone.
            }
        }
    }

    @Nested
    class Threads {
        private final Set<Thread> before = RemoteTestSupport.threads();

        private Set<Thread> more() {
            Set<Thread> more = RemoteTestSupport.threads();
            more.removeAll(before);
            return more;
        }

        @Test
        void aBackendUsesFewThreadsAndEndsThemWhenClosed() {
            try (ServiceConnector service = RemoteTestSupport.open(RemoteTestSupport.at(endpoint.port()))) {
                answers(service);

                assertThat(more()).hasSizeLessThanOrEqualTo(3).allMatch(Thread::isDaemon);
            }
            Await.until("all have ended", () -> more().isEmpty());
        }

        @Test
        void aBackendThatFailsToOpenLeavesNoThreads() {
            refused(RemoteTestSupport.at(TestServers.freePort()), "The Locker server cannot be reached.");

            Await.until("all have ended", () -> more().isEmpty());
        }
    }
}
