package io.locker.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LimitReachedException;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.server.grpc.GrpcEndpoint;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceCall.ExecuteCommand;
import io.locker.service.ServiceConnector;
import io.locker.service.ServiceConnector.ServiceConnection;
import io.locker.service.ServiceMessage;
import io.locker.service.ServiceMessage.Response;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a connection over a real network to a scripted server. */
@Tag("ci")
final class RemoteConnectionTest {
    private final ScriptedServer core = new ScriptedServer();
    private final GrpcEndpoint endpoint = core.serve();
    private final FaultProxy proxy = new FaultProxy(endpoint.port());
    private final RecordingServiceListener listener = new RecordingServiceListener();

    @AfterEach
    void end() {
        proxy.close();
        endpoint.close();
    }

    private ServiceConnector open() {
        return RemoteTestSupport.open(RemoteTestSupport.at(proxy.port()));
    }

    private static ServiceCall beat(long id) {
        return new ExecuteCommand(id, new Command.Heartbeat("s"));
    }

    private static ServiceCall opening(long id, Duration lease) {
        return new ExecuteCommand(id, new Command.OpenSession("s", "me", lease.toNanos() / 1_000));
    }

    @Test
    void everyCallIsAnsweredInOrder() {
        try (ServiceConnector service = open()) {
            ServiceConnection connection = service.connect(listener);
            for (long id = 1; id <= 1_000; id += 2) {
                connection.send(List.of(beat(id), beat(id + 1)));
            }

            assertThat(listener.message(999)).isNotNull();
            assertThat(listener.messages().stream().map(message -> ((Response) message).id()))
                    .containsExactlyElementsOf(
                            LongStream.rangeClosed(1, 1_000).boxed().toList());
        }
    }

    @Test
    void callsOfManyThreadsAreAllAnswered() throws InterruptedException {
        try (ServiceConnector service = open()) {
            ServiceConnection connection = service.connect(listener);
            ReentrantLock turn = new ReentrantLock();
            long[] last = {0};
            List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                Thread thread = new Thread(() -> {
                    for (int j = 0; j < 500; j++) {
                        turn.lock();
                        try {
                            connection.send(List.of(beat(++last[0])));
                        } finally {
                            turn.unlock();
                        }
                    }
                });
                thread.start();
                threads.add(thread);
            }
            for (Thread thread : threads) {
                thread.join();
            }

            assertThat(listener.message(3_999)).isNotNull();
            assertThat(core.lastGuest().heard()).hasSize(4_000);
        }
    }

    @Test
    void callsThatQueueWhileItsThreadIsBusyShareAMessage() throws Exception {
        CompletableFuture<Void> busy = new CompletableFuture<>();
        CompletableFuture<Void> free = new CompletableFuture<>();
        CompletableFuture<List<ServiceMessage>> answers = new CompletableFuture<>();
        try (ServiceConnector service = open()) {
            ServiceConnection connection = service.connect(new ServiceConnector.ServiceListener() {
                @Override
                public void heard(List<ServiceMessage> messages) {
                    if (busy.complete(null)) {
                        free.join();
                    } else {
                        answers.complete(messages);
                    }
                }

                @Override
                public void ended(BackendUnavailableException why) {
                    answers.completeExceptionally(why);
                }
            });
            connection.send(List.of(beat(1)));
            Await.get(busy);
            connection.send(List.of(beat(2)));
            connection.send(List.of(beat(3)));
            free.complete(null);

            assertThat(Await.get(answers)).hasSize(2);
        }
    }

    @Test
    void eventsArriveWithoutACall() {
        try (ServiceConnector service = open()) {
            service.connect(listener);
            ServiceMessage message =
                    new ServiceMessage.SessionEvent(new Event.Contended(new LockName("a"), new ClaimId("s", 1)), null);
            core.lastGuest().sink().deliver(List.of(message));

            assertThat(listener.message(0)).isEqualTo(message);
        }
    }

    @Test
    void anInternalCommandIsRefused() {
        try (ServiceConnector service = open()) {
            ServiceConnection connection = service.connect(listener);
            connection.send(List.of(new ExecuteCommand(1, new Command.Tick()), beat(2)));

            assertThat(((ServiceMessage.Failed) listener.message(0)).why()).isInstanceOf(NotPermittedException.class);
            assertThat(((Response) listener.message(1)).id()).isEqualTo(2);
            assertThat(core.lastGuest().heard()).containsExactly(beat(2));
        }
    }

    @Test
    void onlyTheCallThatExceedsAFrameIsRefused() {
        try (ServiceConnector service = open()) {
            ServiceConnection connection = service.connect(listener);
            Map<ClaimId, String> results = new TreeMap<>();
            for (int i = 1; i <= 20; i++) {
                results.put(new ClaimId("t", i), "x".repeat(60_000));
            }
            Command.RequestId request = new Command.RequestId("s", 1, 0);
            connection.send(List.of(
                    new ExecuteCommand(1, new Command.Settle(request, new ClaimId("s", 1), results)), beat(2)));

            assertThat(listener.message(1)).isNotNull();
            assertThat(listener.messages())
                    .anySatisfy(message -> assertThat(((ServiceMessage.Failed) message).why())
                            .isInstanceOf(LimitReachedException.class)
                            .hasMessageStartingWith("The request is larger than the server accepts. bytes=12"));
            assertThat(listener.messages()).contains(new ServiceMessage.CommandExecuted(2, Reply.DONE, null));
            assertThat(listener.ends()).isEmpty();
        }
    }

    @Test
    void callsThatExceedOneFrameAreSentInSeveral() {
        try (ServiceConnector service = open()) {
            ServiceConnection connection = service.connect(listener);
            List<ServiceCall> calls = new ArrayList<>();
            for (int i = 1; i <= 100; i++) {
                Command.RequestId request = new Command.RequestId("s", i, 0);
                calls.add(
                        new ExecuteCommand(i, new Command.Attach(request, new ClaimId("s", 1), "x".repeat(60_000), 0)));
            }
            connection.send(calls);

            assertThat(listener.message(99)).isNotNull();
            assertThat(listener.ends()).isEmpty();
        }
    }

    @Nested
    class Ending {

        @Test
        void theListenerIsToldOnceWhenTheServerEndsTheConnection() {
            try (ServiceConnector service = open()) {
                ServiceConnection connection = service.connect(listener);
                core.lastGuest().sink().end(new BackendUnavailableException("Enough.", null), Optional.empty());

                assertThat(listener.end())
                        .hasMessageStartingWith("The connection to the Locker server ended. address=127.0.0.1:")
                        .hasMessageEndingWith("detail=Enough.");
                connection.send(List.of(beat(1)));
                connection.close();
            }
            Await.always(
                    Duration.ofMillis(100),
                    "it was told once",
                    () -> listener.ends().size() == 1);
            assertThat(listener.messages()).isEmpty();
        }

        @Test
        void theListenerIsToldWhenTheConnectionIsCut() {
            try (ServiceConnector service = open()) {
                service.connect(listener);
                proxy.cut();

                assertThat(listener.end()).isInstanceOf(BackendUnavailableException.class);
                Await.until("the engine hears of it", () -> core.lastGuest().timesClosed() == 1);
            }
        }

        @Test
        void theListenerIsToldWhenTheBackendIsClosed() {
            ServiceConnector service = open();
            service.connect(listener);
            service.close();

            assertThat(listener.end()).hasMessage("The backend is closed.");
        }

        @Test
        void theListenerIsNotToldWhenTheCallerClosesTheConnection() {
            try (ServiceConnector service = open()) {
                ServiceConnection connection = service.connect(listener);
                connection.close();

                Await.until("the engine hears of it", () -> core.lastGuest().timesClosed() == 1);
                Await.always(
                        Duration.ofMillis(100),
                        "nothing is told",
                        () -> listener.ends().isEmpty());
            }
        }

        @Test
        void noMessageArrivesAfterTheConnectionIsClosed() {
            try (ServiceConnector service = open()) {
                for (int round = 0; round < 20; round++) {
                    RecordingServiceListener own = new RecordingServiceListener();
                    ServiceConnection connection = service.connect(own);
                    connection.send(LongStream.rangeClosed(1, 50)
                            .mapToObj(RemoteConnectionTest::beat)
                            .toList());
                    connection.close();
                    int heard = own.messages().size();
                    Await.always(
                            Duration.ofMillis(5),
                            "nothing more",
                            () -> own.messages().size() == heard);
                }
            }
        }

        @Test
        void theListenerItselfMayCloseTheConnection() {
            try (ServiceConnector service = open()) {
                CompletableFuture<ServiceConnection> connection = new CompletableFuture<>();
                RecordingServiceListener after = new RecordingServiceListener();
                connection.complete(service.connect(new ServiceConnector.ServiceListener() {
                    @Override
                    public void heard(List<ServiceMessage> messages) {
                        connection.join().close();
                        after.heard(messages);
                    }

                    @Override
                    public void ended(BackendUnavailableException why) {
                        after.ended(why);
                    }
                }));
                connection.join().send(List.of(beat(1)));

                assertThat(after.message(0)).isNotNull();
                Await.until("the engine hears of it", () -> core.lastGuest().timesClosed() == 1);
                assertThat(after.ends()).isEmpty();
            }
        }
    }

    @Nested
    class Silence {

        @Test
        void aSilentlyLostConnectionIsDetectedWithinTheLease() {
            Duration lease = Duration.ofSeconds(2);
            try (ServiceConnector service = open()) {
                ServiceConnection connection = service.connect(listener);
                connection.send(List.of(opening(1, lease)));
                assertThat(listener.message(0)).isNotNull();
                proxy.freeze();
                long begin = System.nanoTime();

                assertThat(listener.end())
                        .hasMessageStartingWith("The Locker server is not responding. address=127.0.0.1:");
                Await.inTime(begin, lease, "until the line ended");
            }
        }

        @Test
        void aNodeThatAnswersOnlyPingsKeepsItsConnection() {
            Duration lease = Duration.ofSeconds(2);
            try (ServiceConnector service = open()) {
                core.answer(call -> call.id() == 1 ? new ServiceMessage.CommandExecuted(1, Reply.DONE, null) : null);
                ServiceConnection connection = service.connect(listener);
                connection.send(List.of(opening(1, lease), beat(2)));

                // Twice the silence after which a connection ends.
                Await.letPass(lease);
                if (!listener.ends().isEmpty()) {
                    throw new Await.OutOfTime("No ping was answered in time.", listener.end());
                }
            }
        }

        @Test
        void aShortSilenceDoesNotEndTheConnection() {
            try (ServiceConnector service = open()) {
                ServiceConnection connection = service.connect(listener);
                connection.send(List.of(opening(1, Duration.ofSeconds(4))));
                assertThat(listener.message(0)).isNotNull();
                proxy.freeze();
                connection.send(List.of(beat(2)));
                Await.letPass(Duration.ofMillis(700));
                proxy.thaw();

                assertThat(((Response) listener.message(1)).id()).isEqualTo(2);
                assertThat(listener.ends()).isEmpty();
            }
        }

        @Test
        void sendingDoesNotBlockWhenTheServerStopsReading() {
            try (ServiceConnector service = open()) {
                ServiceConnection connection = service.connect(listener);
                proxy.freeze();
                String text = "x".repeat(60_000);
                for (int i = 1; i <= 1_200; i++) {
                    Command.RequestId request = new Command.RequestId("s", i, 0);
                    connection.send(
                            List.of(new ExecuteCommand(i, new Command.Attach(request, new ClaimId("s", 1), text, 0))));
                }

                assertThat(listener.end()).hasMessageContaining("server is not");
            }
        }
    }
}
