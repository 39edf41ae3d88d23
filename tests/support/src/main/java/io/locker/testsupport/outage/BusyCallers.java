package io.locker.testsupport.outage;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The threads of an application that keep trying locks on one client, whatever the outcome. */
final class BusyCallers implements AutoCloseable {

    private static final int THREADS = 8;
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> callers = new ArrayList<>();
    private volatile boolean stopped;

    BusyCallers(Locker client) {
        for (int i = 0; i < THREADS; i++) {
            String name = UUID.randomUUID().toString();
            callers.add(threads.submit(() -> keepTrying(client, name)));
        }
    }

    private void keepTrying(Locker client, String name) {
        while (!stopped) {
            try {
                client.lock(name).tryAcquire().ifPresent(Hold::close);
            } catch (LockException expected) {
                // The application carries on with its next request.
            }
            Await.letPass(PAUSE);
        }
    }

    @Override
    public void close() throws ExecutionException {
        stopped = true;
        threads.shutdown();
        for (Future<?> caller : callers) {
            Await.get(caller);
        }
    }
}
