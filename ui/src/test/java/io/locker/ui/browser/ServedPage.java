package io.locker.ui.browser;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.ui.model.ClientSource;
import io.locker.ui.model.ClusterMonitor;
import io.locker.ui.model.LockSource;
import io.locker.ui.model.Monitor;
import io.locker.ui.web.UiServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The page on a loopback port, over locks in memory that only one test uses, and the faults of that backend. */
final class ServedPage implements AutoCloseable {
    static final ClusterMonitor.Node LEADER =
            new ClusterMonitor.Node("node-a", "serves", true, new ClusterMonitor.Numbers(3, 0L, 5, 1200, 2), null);
    static final ClusterMonitor.Node UNREACHABLE =
            new ClusterMonitor.Node("node-b", "unreachable", false, null, "refused");

    private static final LockerOptions OPTIONS = LockerOptions.defaults().withLease(Duration.ofMinutes(10));

    /** Whether the backend fails every read. */
    volatile boolean isDown;

    /** Whether the backend has always more names, so that no pass over them ends. */
    volatile boolean isEndless;

    /** Whether the reason for a break is gone by the next read, as on a store whose holder has read it. */
    volatile boolean forgetsBreaks;

    volatile List<ClusterMonitor.Node> nodes = List.of(LEADER);

    private final String address = "memory:" + UUID.randomUUID();
    private final Map<String, Locker> clients = new HashMap<>();
    private final ControlledClock clock = new ControlledClock();
    private final FaultySource source = new FaultySource();
    private final Monitor monitor = new Monitor(source, Duration.ofMillis(200), clock);
    private final boolean allowBreak;
    private UiServer server;

    ServedPage(boolean allowBreak) throws IOException {
        this.allowBreak = allowBreak;
        server = serve(0);
    }

    private UiServer serve(int port) throws IOException {
        return UiServer.start(
                monitor,
                new ClusterMonitor(() -> nodes, TimeSource.system()),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                allowBreak);
    }

    UiServer server() {
        return server;
    }

    /** Serves the page at the same address with a new login token. */
    void restart() throws IOException {
        int port = server.url().getPort();
        server.close();
        server = serve(port);
    }

    /** Makes time pass for the monitor only as the test skips it. */
    void stopClock() {
        clock.stop();
    }

    void skip(Duration time) {
        clock.skip(time);
    }

    /** Lets time pass until the monitor has paused. No browser may show the page. */
    void awaitPause() {
        int closes = source.closes.get();
        Await.until("the monitor pauses", () -> {
            clock.skip(Duration.ofSeconds(11));
            return source.closes.get() > closes;
        });
    }

    /** Stops the monitor's rounds, so that the page keeps showing what it shows. */
    void holdRounds() {
        source.rounds = new CompletableFuture<>();
        Await.until("the monitor is between two rounds", () -> source.rounds.getNumberOfDependents() > 0);
    }

    void resumeRounds() {
        source.rounds.complete(null);
    }

    /** Returns the client with this name, and opens it on first use. */
    Locker client(String name) {
        return clients.computeIfAbsent(name, holder -> Locker.open(address, OPTIONS.withHolder(holder)));
    }

    @Override
    public void close() {
        resumeRounds();
        server.close();
        monitor.close();
        clients.values().forEach(Locker::close);
    }

    private final class FaultySource implements LockSource {
        final AtomicInteger closes = new AtomicInteger();
        volatile CompletableFuture<Void> rounds = CompletableFuture.completedFuture(null);

        private final LockSource real = new ClientSource(address, () -> Locker.open(address, OPTIONS));

        @Override
        public String address() {
            return address;
        }

        @Override
        public List<LockName> names(String after, int limit) {
            rounds.join();
            failIfDown();
            return isEndless
                    ? IntStream.range(0, limit)
                            .mapToObj(index -> new LockName("free/" + (1000 + index)))
                            .toList()
                    : real.names(after, limit);
        }

        @Override
        public List<LockStatus> statusOf(List<LockName> names) {
            failIfDown();
            return real.statusOf(names);
        }

        private void failIfDown() {
            if (isDown) {
                throw new BackendUnavailableException("The <b>planted</b> outage is on.", null);
            }
        }

        @Override
        public Optional<String> breakReason(LockName name, FencingToken token) {
            return forgetsBreaks ? Optional.empty() : real.breakReason(name, token);
        }

        @Override
        public boolean breakHolds(LockName name, String reason, FencingToken token) {
            return real.breakHolds(name, reason, token);
        }

        @Override
        public void close() {
            real.close();
            closes.incrementAndGet();
        }
    }
}
