package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LimitReachedException;
import io.locker.api.LockName;
import io.locker.remote.ClusterAdminClient;
import io.locker.remote.RemoteBackendProvider;
import io.locker.server.NodeAddress;
import io.locker.server.OneAtATime;
import io.locker.server.process.LargeCommands.Kind;
import io.locker.server.remote.TestCluster;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceConnector;
import io.locker.service.ServiceMessage;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Command;
import io.locker.testkit.Await;
import io.locker.testsupport.Repetitions;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.wire.proto.ClusterGrpc;
import io.locker.wire.proto.Proto;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Fills a node of 64 MB with random commands of the largest sizes, calls each read, and restarts the node. */
@OneAtATime
@Timeout(600)
@Tag("ci")
@Tag("scales")
final class FullNodeTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final LockerOptions PATIENT = LockerOptions.defaults().withRequestTimeout(PATIENCE);
    private static final int AT_ONCE = 32;
    private static final int REFUSALS = 300;

    private final long seed = Repetitions.firstSeed();
    private final NodeAddress self = TestCluster.freeAddress();

    @Test
    void aNodeFullOfWaitingWorkRefusesSurvivesAndRestarts(@TempDir Path folder) throws Exception {
        fillReadAndRestart(Kind.WORK, folder);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"OPEN", "SMALL", "LONG_NAME", "READER", "ATTACH", "CONVERT"})
    void aNodeFullOfOtherCommandsDoesTheSame(Kind favourite, @TempDir Path folder) throws Exception {
        fillReadAndRestart(favourite, folder);
    }

    private void fillReadAndRestart(Kind favourite, Path folder) throws Exception {
        LargeCommands commands = new LargeCommands(seed, favourite);
        try (TestServer server = TestServers.own(new NodeWithHeap(self, "64m"))) {
            try {
                fill(server, commands);
                List<LockName> names = readEverything(server, commands);
                restart(server);
                assertThat(readEverything(server, commands)).as("from the log").isEqualTo(names);
                saveEverything(server, folder);
                restart(server);
                assertThat(readEverything(server, commands))
                        .as("from a snapshot")
                        .isEqualTo(names);
                makeRoom(server, commands);
            } catch (Exception | AssertionError e) {
                throw new AssertionError(
                        "Repeat with -Dlocker.sim.first=" + seed + ". favourite=" + favourite + " alive="
                                + server.isAlive(),
                        e);
            }
        }
    }

    /** Small claims take the room that the large commands have left. */
    private static void fill(TestServer server, LargeCommands commands) {
        try (Connection connection = new Connection(server)) {
            sendUntilRefused(connection, commands, commands::next);
            sendUntilRefused(connection, commands, () -> commands.of(Kind.SMALL));
        }
        try (Locker running = Locker.open(server.url(), PATIENT);
                Locker newcomer = Locker.open(server.url(), PATIENT.withHolder("x".repeat(200)))) {
            List<Hold> holds = new ArrayList<>();
            for (Locker locker : List.of(running, newcomer)) {
                assertThatThrownBy(() -> {
                            while (holds.size() < 50_000) {
                                holds.add(locker.lock("last/" + holds.size()).acquire());
                            }
                        })
                        .isInstanceOf(LimitReachedException.class);
            }
        }
    }

    private static void sendUntilRefused(Connection connection, LargeCommands commands, Supplier<Command> next) {
        for (int refusals = 0; refusals < REFUSALS; ) {
            List<Command> sent = Stream.generate(next).limit(AT_ONCE).toList();
            List<ServiceMessage.Response> responses =
                    connection.askAll(sent, command -> id -> new ServiceCall.ExecuteCommand(id, command), one -> one);
            for (int i = 0; i < sent.size(); i++) {
                if (responses.get(i) instanceof ServiceMessage.CommandExecuted executed) {
                    commands.replied(sent.get(i), executed.reply());
                } else if (((ServiceMessage.Failed) responses.get(i)).why() instanceof LimitReachedException) {
                    refusals++;
                }
            }
        }
    }

    /** Returns the names of all locks. */
    private List<LockName> readEverything(TestServer server, LargeCommands commands) throws Exception {
        try (Locker locker = Locker.open(server.url(), PATIENT);
                Connection connection = new Connection(server)) {
            List<LockName> names = locker.names("", "", Integer.MAX_VALUE);
            List<String> crowded = Stream.generate(() -> List.of("work0", "work1", "read0", "read1"))
                    .limit(AT_ONCE)
                    .flatMap(List::stream)
                    .toList();
            assertThat(locker.statusOf(names)).hasSameSizeAs(names);
            assertThat(connection.askAll(
                            crowded,
                            name -> id -> new ServiceCall.InspectLock(id, new LockName(name)),
                            Object::getClass))
                    .containsOnly(ServiceMessage.LockInspected.class);
            assertThat(connection.askAll(
                            commands.sessions(),
                            session -> id -> new ServiceCall.ResumeSession(id, session),
                            Object::getClass))
                    .containsOnly(ServiceMessage.SessionResumed.class);
            readOverHttp(Stream.concat(
                    Stream.of("/v1/locks?limit=1000", "/v1/cluster", "/metrics"),
                    crowded.stream().limit(AT_ONCE).map(name -> "/v1/locks/" + name)));
            return names;
        }
    }

    private void readOverHttp(Stream<String> paths) {
        HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .build();
        String root = "http://" + self.host() + ":" + self.httpPort();
        List<CompletableFuture<HttpResponse<Void>>> responses = paths.map(path -> http.sendAsync(
                        HttpRequest.newBuilder(URI.create(root + path)).build(),
                        HttpResponse.BodyHandlers.discarding()))
                .toList();
        // On an overloaded machine, a request may time out behind the others.
        assertThat(responses)
                .extracting(response -> response.join().statusCode())
                .contains(200)
                .isSubsetOf(200, 503);
    }

    private void saveEverything(TestServer server, Path folder) throws Exception {
        try (ClusterAdminClient cluster = ClusterAdminClient.open(server.url(), PATIENCE)) {
            cluster.backup(folder.resolve("locks.backup"));
        }
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        self.host(), self.grpcPort(), InsecureChannelCredentials.create())
                .build();
        try {
            assertThat(ClusterGrpc.newBlockingStub(channel)
                            .takeSnapshot(Proto.TakeSnapshotRequest.getDefaultInstance()))
                    .isNotNull();
        } finally {
            channel.shutdownNow();
        }
    }

    private static void restart(TestServer server) {
        assertThat(server.isAlive()).isTrue();
        server.kill();
        server.restart();
    }

    private static void makeRoom(TestServer server, LargeCommands commands) {
        try (Connection connection = new Connection(server);
                Locker newcomer = Locker.open(server.url(), PATIENT)) {
            connection.askAll(
                    commands.sessions(),
                    session -> id -> new ServiceCall.ExecuteCommand(id, new Command.CloseSession(session)),
                    Object::getClass);
            Await.until("there is room again", () -> {
                try {
                    return newcomer.lock("another").tryAcquire().isPresent();
                } catch (LimitReachedException stillFull) {
                    return false;
                }
            });
        }
    }

    /** A connection that sends many calls at once, and keeps no message. */
    private static final class Connection implements ServiceConnector.ServiceListener, AutoCloseable {
        private final Map<Long, CompletableFuture<ServiceMessage.Response>> pending = new ConcurrentHashMap<>();
        private final ServiceConnector service;
        private final ServiceConnector.ServiceConnection connection;
        private long ids;

        Connection(TestServer server) {
            OpenRequest request = new OpenRequest(BackendUri.parse(server.url()), PATIENCE, TimeSource.system());
            service = (ServiceConnector) new RemoteBackendProvider().open(request);
            connection = service.connect(this);
        }

        /** Sends a call for each subject, and returns what {@code kept} takes from each response. */
        <S, R> List<R> askAll(
                List<S> subjects,
                Function<S, LongFunction<ServiceCall>> call,
                Function<ServiceMessage.Response, R> kept) {
            List<ServiceCall> calls = new ArrayList<>();
            List<CompletableFuture<R>> results = new ArrayList<>();
            for (S subject : subjects) {
                CompletableFuture<ServiceMessage.Response> response = new CompletableFuture<>();
                pending.put(++ids, response);
                results.add(response.thenApply(kept));
                calls.add(call.apply(subject).apply(ids));
            }
            connection.send(calls);
            return results.stream().map(CompletableFuture::join).toList();
        }

        @Override
        public void heard(List<ServiceMessage> messages) {
            for (ServiceMessage message : messages) {
                if (message instanceof ServiceMessage.Response response) {
                    Objects.requireNonNull(pending.remove(response.id())).complete(response);
                }
            }
        }

        @Override
        public void ended(BackendUnavailableException why) {
            pending.values().forEach(response -> response.completeExceptionally(why));
        }

        @Override
        public void close() {
            connection.close();
            service.close();
        }
    }
}
