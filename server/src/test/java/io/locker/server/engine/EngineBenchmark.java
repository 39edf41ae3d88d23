package io.locker.server.engine;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures how many commands a second the engine executes for clients in the same process. Each client repeatedly
 * acquires and releases its own lock, with a given total number of outstanding commands.
 *
 * <p>Arguments: the number of nodes, the seconds per round, and the number of outstanding commands in each round.
 */
final class EngineBenchmark {
    private static final int MOST_LINES = 16;
    private static final int MOST_SAMPLES = 1 << 21;

    private EngineBenchmark() {}

    public static void main(String[] args) throws Exception {
        int count = Integer.parseInt(args[0]);
        long seconds = Long.parseLong(args[1]);
        Path root = Files.createTempDirectory("locker-engine");
        try (Nodes nodes = Nodes.started(root, count)) {
            ServerEngine leader = nodes.get(nodes.leader());
            round(leader, 1_024, 5);
            for (String outstanding : Arrays.asList(args).subList(2, args.length)) {
                round(leader, 1_024, 1);
                print(
                        count,
                        Integer.parseInt(outstanding),
                        round(leader, Integer.parseInt(outstanding), seconds),
                        seconds);
            }
        } finally {
            delete(root);
        }
    }

    private static void print(int nodes, int outstanding, long[] micros, long seconds) {
        Arrays.sort(micros);
        System.out.printf(
                Locale.ROOT,
                "nodes=%d outstanding=%d commands/s=%d p50=%.3f ms p99=%.3f ms%n",
                nodes,
                outstanding,
                micros.length / seconds,
                micros[micros.length / 2] / 1_000.0,
                micros[(int) (micros.length * 0.99)] / 1_000.0);
    }

    /** Returns the latency of each command in microseconds. */
    private static long[] round(ServerEngine server, int outstanding, long seconds) throws InterruptedException {
        int lines = Math.min(MOST_LINES, outstanding);
        List<BusyConnection> busy = new ArrayList<>();
        for (int i = 0; i < lines; i++) {
            busy.add(new BusyConnection(server, "bench-" + System.nanoTime() + "-" + i, outstanding / lines));
        }
        busy.forEach(BusyConnection::begin);
        Await.letPass(Duration.ofSeconds(seconds));
        List<long[]> all = busy.stream().map(BusyConnection::end).toList();
        return all.stream().flatMapToLong(Arrays::stream).toArray();
    }

    private static void delete(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** One connection shared by several clients, each of which sends its next command after the previous response. */
    private static final class BusyConnection implements MessageSink {
        private final String session;
        private final int clients;
        private final ClientConnection clientConnection;
        private final long[] sent;
        private final long[] samples = new long[MOST_SAMPLES];
        private int count;
        private long requests;
        private boolean over;

        BusyConnection(ServerEngine server, String session, int clients) {
            this.session = session;
            this.clients = clients;
            sent = new long[clients];
            clientConnection = server.connect(this);
            clientConnection.send(
                    List.of(new ServiceCall.ExecuteCommand(1, new Command.OpenSession(session, "bench", 60_000_000))));
        }

        synchronized void begin() {
            List<ServiceCall> calls = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                calls.add(next(i, 0));
            }
            clientConnection.send(calls);
        }

        /** Returns a client's next call, whose id encodes the client and its sequence number. */
        private ServiceCall next(int client, long turn) {
            sent[client] = System.nanoTime();
            requests++;
            RequestId request = new RequestId(session, requests, Math.max(0, requests - 4L * clients));
            ClaimId claim = new ClaimId(session, 1 + client + clients * (turn / 2));
            Command command = turn % 2 == 0
                    ? new Command.Acquire(
                            request,
                            new LockName(session + "/" + client),
                            Claim.of(claim, Demand.exclusive(), ClaimOrigin.NONE),
                            true)
                    : new Command.Release(request, claim, 0);
            return new ServiceCall.ExecuteCommand(2 + client + turn * clients, command);
        }

        @Override
        public synchronized void deliver(List<ServiceMessage> messages) {
            if (over) {
                return;
            }
            long now = System.nanoTime();
            List<ServiceCall> calls = new ArrayList<>(messages.size());
            for (ServiceMessage message : messages) {
                if (message instanceof ServiceMessage.CommandExecuted answer && answer.id() >= 2) {
                    int client = (int) ((answer.id() - 2) % clients);
                    if (count < MOST_SAMPLES) {
                        samples[count++] = (now - sent[client]) / 1_000;
                    }
                    calls.add(next(client, (answer.id() - 2) / clients + 1));
                } else if (message instanceof ServiceMessage.Failed failed) {
                    throw new IllegalStateException(failed.why());
                }
            }
            if (!calls.isEmpty()) {
                clientConnection.send(calls);
            }
        }

        synchronized long[] end() {
            over = true;
            clientConnection.send(
                    List.of(new ServiceCall.ExecuteCommand(Long.MAX_VALUE, new Command.CloseSession(session))));
            return Arrays.copyOf(samples, count);
        }

        @Override
        public long unsentBytes() {
            return 0;
        }

        @Override
        public synchronized void end(BackendUnavailableException why, Optional<String> leader) {
            if (!over) {
                throw new IllegalStateException(why);
            }
        }
    }
}
