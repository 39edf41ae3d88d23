package io.locker.merging;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.WorkerOptions;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Capabilities;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/** Clients of one in-memory store that counts bytes, limits its documents and can fail. */
abstract class MergingFixture {
    final CompletableFuture<Boolean> gate = new CompletableFuture<>();
    final AtomicInteger started = new AtomicInteger();
    final AtomicLong bytes = new AtomicLong();
    final AtomicInteger refusals = new AtomicInteger();
    final AtomicInteger requestsToFail = new AtomicInteger();
    volatile int declaredCharacters = 250_000;
    volatile int acceptedBytes = 1_000_000;

    private final BackendUri uri = BackendUri.parse("memory:" + UUID.randomUUID());
    private final List<Locker> clients = new ArrayList<>();

    Locker client() {
        return client(WorkerOptions.defaults());
    }

    Locker client(WorkerOptions workers) {
        Duration timeout = Duration.ofMinutes(1);
        Object store = new MemoryBackendProvider().open(new OpenRequest(uri, timeout, TimeSource.system()));
        StoreBackend metered = (StoreBackend) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StoreBackend.class}, (self, method, arguments) -> {
                    if (arguments != null) {
                        onRequest(arguments[0]);
                    }
                    try {
                        Object result = method.invoke(store, arguments);
                        bytes.addAndGet(size(result));
                        return result instanceof Capabilities real
                                ? new Capabilities(real.can(), real.lookAgain(), declaredCharacters)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        Locker client = Locker.using(
                metered,
                LockerOptions.defaults()
                        .withLease(Duration.ofMinutes(10))
                        .withRequestTimeout(timeout)
                        .withWorkers(workers));
        clients.add(client);
        return client;
    }

    private void onRequest(Object request) {
        if (requestsToFail.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new BackendUnavailableException("The store is down.", null);
        }
        if (size(request) > acceptedBytes) {
            refusals.incrementAndGet();
            throw BackendUnavailableException.lasting("The write is too large.", null);
        }
        bytes.addAndGet(size(request));
    }

    private static int size(@Nullable Object message) {
        boolean hasDocument = message instanceof Swap || message instanceof SwapResult || message instanceof LockRecord;
        return hasDocument ? String.valueOf(message).getBytes(StandardCharsets.UTF_8).length : 0;
    }

    /** Returns a result once the gate is open, and ignores interrupts. */
    String afterGate(String result) {
        started.incrementAndGet();
        gate.join();
        return result;
    }

    MergePoint<String, String> gatedPoint(Locker client, String name) {
        return client.mergePoint(name, MergeOptions.text(), batch -> batch.settleAll(afterGate("done")));
    }

    void awaitStarted(int count) {
        Await.until("the workers have started", () -> started.get() >= count);
    }

    void awaitWaiters(String name, int count) {
        DistributedLock lock = clients.get(0).lock(name);
        Await.until("the claims wait", () -> lock.inspect().waiters().size() == count);
    }

    /** Returns the result of each call, or the simple name of its exception. */
    static List<String> outcomes(List<CompletableFuture<String>> calls) throws ExecutionException {
        List<String> outcomes = new ArrayList<>();
        for (CompletableFuture<String> call : calls) {
            outcomes.add(Await.get(call.exceptionally(e -> e.getClass().getSimpleName()), Duration.ofMinutes(2)));
        }
        return outcomes;
    }

    @AfterEach
    final void closeClients() {
        gate.complete(true);
        clients.forEach(Locker::close);
    }
}
