package io.locker.testsupport.outage;

import static io.locker.api.AcquireOptions.within;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockMode;
import io.locker.api.MultiHold;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The blocking calls of the API, each with the bound that {@code docs/reference/limits.md} states. */
final class TimedCalls implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** For a busy machine, on top of its measured pauses. It is less than a further request timeout. */
    private static final Duration ALLOWANCE = Duration.ofMillis(2_500);

    private static final Duration WAIT = Duration.ofMillis(500);

    private record Call(String name, Duration bound, Callable<?> body) {}

    private final String prefix = UUID.randomUUID() + "-";
    private final List<Call> calls = new ArrayList<>();
    private final List<Locker> clients = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** Opens the clients, and takes the holds that the calls need, while the server is healthy. */
    void prepare(Supplier<Locker> opener) throws InterruptedException {
        Locker client = open(opener);
        addAcquires(client);
        addHoldChanges(client);
        add("inspect", TIMEOUT, lock(client, "inspected")::inspect);
        add("breakHolds", TIMEOUT.multipliedBy(2), () -> lock(client, "broken").breakHolds("a test"));

        // A server that still answers reads lets a log's client join before its first write blocks.
        add("the first tryAcquire", TIMEOUT.multipliedBy(2), lock(open(opener), "first")::tryAcquire);

        Locker closing = open(opener);
        hold(lock(closing, "closing"));
        add("Locker.close", TIMEOUT.multipliedBy(3), Executors.callable(closing::close));
    }

    private void addAcquires(Locker client) {
        Duration limit = WAIT.plus(TIMEOUT);
        add("tryAcquire", TIMEOUT, lock(client, "tried")::tryAcquire);
        add("acquire", limit, () -> lock(client, "awaited").acquire(within(WAIT)));
        add(
                "acquireAsync",
                limit,
                () -> lock(client, "async").acquireAsync(within(WAIT)).get());
        add("tryLock", limit, () -> lock(client, "juc").asJucLock().tryLock(WAIT.toMillis(), TimeUnit.MILLISECONDS));
        add("MultiLock.tryAcquire", TIMEOUT, client.all(prefix + "tried-1", prefix + "tried-2")::tryAcquire);
        if (client.capabilities().has(Capability.FIFO)) {
            add("takeTicket", limit, () -> lock(client, "ticket").takeTicket(within(WAIT)));
        }
        if (client.capabilities().has(Capability.SHARED)) {
            add(
                    "a semaphore's tryAcquire",
                    TIMEOUT,
                    () -> client.semaphore(prefix + "permits", 2).tryAcquire(1));
        }
    }

    private void addHoldChanges(Locker client) throws InterruptedException {
        add("release", TIMEOUT, hold(lock(client, "released"))::release);
        Hold attaching = hold(lock(client, "attached"));
        add("attach", TIMEOUT, Executors.callable(() -> attaching.attach("text", Duration.ZERO)));
        MultiHold several = client.all(prefix + "held-1", prefix + "held-2").acquire(within(Await.EVENTUALLY));
        add("MultiHold.release", TIMEOUT, several::release);
        if (client.capabilities().has(Capability.SHARED)) {
            Hold writer = hold(lock(client, "downgraded"));
            add("downgrade", TIMEOUT, () -> writer.downgrade(LockMode.SHARED));
            Hold reader = hold(lock(client, "upgraded").update());
            add("upgrade", WAIT.plus(TIMEOUT), () -> reader.upgrade(within(WAIT)));
        }
    }

    private Locker open(Supplier<Locker> opener) {
        Locker client = OutageClients.connect(opener);
        clients.add(client);
        return client;
    }

    private DistributedLock lock(Locker client, String name) {
        return client.lock(prefix + name);
    }

    private static Hold hold(DistributedLock lock) throws InterruptedException {
        return lock.acquire(within(Await.EVENTUALLY));
    }

    private void add(String name, Duration bound, Callable<?> body) {
        calls.add(new Call(name, bound, body));
    }

    /** Makes all calls at once, and checks that each returns, or throws a lock exception, within its bound. */
    void assertInTime() throws ExecutionException {
        List<Future<String>> running =
                calls.stream().map(call -> threads.submit(() -> time(call))).toList();
        List<String> times = new ArrayList<>();
        for (Future<String> call : running) {
            try {
                times.add(Await.get(call));
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Await.OutOfTime late) {
                    throw late;
                }
                throw e;
            }
        }
        System.out.println("The calls ended while writes were blocked. milliseconds=" + times);
    }

    private static String time(Call call) throws Exception {
        long begin = System.nanoTime();
        try {
            call.body.call();
        } catch (LockException expected) {
            // Only the time counts.
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof LockException)) {
                throw e;
            }
        }
        Duration took = Await.inTime(begin, call.bound.plus(ALLOWANCE), call.name);
        return call.name + ":" + took.toMillis();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        clients.forEach(Locker::close);
    }
}
