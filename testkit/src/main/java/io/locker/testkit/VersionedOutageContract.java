package io.locker.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import io.locker.versioned.VersionedBackend;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The tests of a {@link VersionedStore} whose network fails: it sends no write twice, reports unknown outcomes, ends
 * its calls, and connects again. Each test puts a TCP proxy between the store and its server, which tests may share.
 */
@Execution(ExecutionMode.CONCURRENT)
public abstract class VersionedOutageContract {
    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final int MAX_ROUNDS = 100;

    private final CompletableFuture<Boolean> outageEnds = new CompletableFuture<>();
    private ResponseProxy proxy;
    private VersionedStoreSubject subject;
    private VersionedStore store;

    private enum Write {
        CREATE,
        UPDATE,
        DELETE
    }

    private enum Report {
        APPLIED,
        CONFLICT,
        NOTHING_CHANGED,
        UNKNOWN
    }

    /** Constructor for subclasses to call. */
    protected VersionedOutageContract() {}

    /**
     * Returns the server to which the proxy forwards.
     *
     * @return the address of a running server
     * @throws Exception if it cannot be started, which fails the test
     */
    protected abstract InetSocketAddress server() throws Exception;

    /**
     * Creates an empty store whose clients connect only through the proxy.
     *
     * @param port the proxy's port on 127.0.0.1
     * @return the store, which the suite closes
     * @throws Exception if it cannot be created, which fails the test
     */
    protected abstract VersionedStoreSubject createSubject(int port) throws Exception;

    @BeforeEach
    final void connect() throws Exception {
        proxy = new ResponseProxy(server());
        subject = createSubject(proxy.port());
        store = subject.connect(TimeSource.system());
    }

    @AfterEach
    @SuppressWarnings("try") // closes whatever the set-up has opened
    final void disconnect() throws IOException {
        try (ResponseProxy last = proxy;
                VersionedStoreSubject second = subject;
                VersionedStore first = store) {
            outageEnds.complete(true);
        }
    }

    @Test
    final void aCreateWhoseResponseIsLostIsNotDenied() throws ExecutionException {
        loseEachResponse(Write.CREATE, false);
    }

    @Test
    final void anUpdateWhoseResponseIsLostIsNotDenied() throws ExecutionException {
        loseEachResponse(Write.UPDATE, false);
    }

    @Test
    final void aDeleteWhoseResponseIsLostIsNotDenied() throws ExecutionException {
        loseEachResponse(Write.DELETE, false);
    }

    @Test
    final void aWriteThatTimesOutIsNotDenied() throws ExecutionException {
        loseEachResponse(Write.UPDATE, true);
    }

    @Test
    final void aBrokenConnectionIsAnOutageThatPasses() throws ExecutionException {
        String version = create("lkey");
        proxy.deliverIf(outageEnds::isDone);

        assertUnavailable(() -> store.get("lkey", SHORT));
        assertUnavailable(() -> store.list("l", "", 1, SHORT));

        outageEnds.complete(true);
        assertThat(read("lkey").map(Item::version)).contains(version);
    }

    /** A call that never ends would keep one of the client's threads, until none is left. */
    @Test
    final void aCallOnASilentConnectionEnds() throws ExecutionException {
        String version = create("lkey");
        proxy.deliverIf(outageEnds::join);

        assertUnavailable(() -> store.get("lkey", SHORT));

        proxy.deliverIf(() -> true);
        assertThat(read("lkey").map(Item::version)).contains(version);
    }

    @Test
    final void aClientGivesUpOnASilentServerAndRecovers() throws Exception {
        LockerOptions options = LockerOptions.defaults().withKeptLocks(false);
        OpenRequest request = new OpenRequest(BackendUri.parse("test:store"), options.requestTimeout(), options.time());
        AcquireOptions patiently = AcquireOptions.within(Await.EVENTUALLY);
        create("pwarm");
        try (Locker locker = Locker.using(VersionedBackend.open(store, request), options)) {
            locker.lock("before").acquire(patiently).close();
            proxy.deliverIf(outageEnds::join);

            assertUnavailable(() -> locker.lock("during").tryAcquire());

            outageEnds.complete(true);
            locker.lock("during").acquire(patiently).close();
        }
    }

    /**
     * A write can take several exchanges, such as a login. Each round loses a later response, until it is that of the
     * write itself.
     */
    private void loseEachResponse(Write write, boolean silently) throws ExecutionException {
        int position = 1;
        for (int round = 0; round < MAX_ROUNDS; round++) {
            String key = "lkey" + round;
            String version = create(write == Write.CREATE ? key + "other" : key);
            Optional<Item> before = read(key);
            AtomicInteger untilLoss = new AtomicInteger(position);
            CompletableFuture<Report> call = new CompletableFuture<>();
            proxy.deliverIf(() -> untilLoss.decrementAndGet() != 0 || lose(silently, call));

            Report report = inTime(call, () -> send(write, key, version, silently ? SHORT : Await.SOON));

            proxy.deliverIf(() -> true);
            boolean lost = untilLoss.getAndSet(-1) <= 0;
            boolean applied = !read(key).equals(before);
            assertThat(report)
                    .as("the outcome of a write without rivals; a conflict means it was sent twice. applied=" + applied)
                    .isIn(Report.UNKNOWN, applied ? Report.APPLIED : Report.NOTHING_CHANGED);
            // A success can also mean that the store has recovered from the loss of an earlier response.
            if (applied && (lost ? report == Report.UNKNOWN : position > 1)) {
                return;
            }
            position += lost ? 1 : 0;
        }
        throw new AssertionError("The proxy never saw the response to a write; connect only through its port.");
    }

    private static boolean lose(boolean silently, CompletableFuture<?> call) {
        if (silently) {
            TimeSource.system().await(System.nanoTime() + 3 * SHORT.toNanos(), call);
        }
        return false;
    }

    private Report send(Write write, String key, String version, Duration timeout) {
        try {
            boolean applied = write == Write.DELETE
                    ? store.delete(key, version, timeout)
                    : store.put(new Put(key, write == Write.CREATE ? null : version, "new", Set.of()), timeout)
                            .isPresent();
            return applied ? Report.APPLIED : Report.CONFLICT;
        } catch (OutcomeUnknownException e) {
            return Report.UNKNOWN;
        } catch (BackendUnavailableException e) {
            return Report.NOTHING_CHANGED;
        }
    }

    private String create(String key) {
        return store.put(new Put(key, null, "old", Set.of()), Await.EVENTUALLY).orElseThrow();
    }

    private Optional<Item> read(String key) {
        CompletableFuture<Optional<Item>> item = new CompletableFuture<>();
        Await.until(Await.EVENTUALLY, "the store has connected again", () -> {
            try {
                item.complete(store.get(key, Await.SOON));
                return true;
            } catch (BackendUnavailableException e) {
                return false;
            }
        });
        return item.join();
    }

    private static void assertUnavailable(Supplier<?> call) throws ExecutionException {
        Throwable failure = inTime(
                new CompletableFuture<>(),
                () -> catchThrowable(() -> {
                    Object _ = call.get();
                }));
        assertThat(failure)
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).as("the failure may pass").isTrue());
    }

    /** Fails instead of hanging with a call that never ends. */
    private static <T> T inTime(CompletableFuture<T> result, Supplier<T> call) throws ExecutionException {
        return Await.get(result.completeAsync(call, task -> DaemonThreads.start("caller", task)), Await.SOON);
    }
}
