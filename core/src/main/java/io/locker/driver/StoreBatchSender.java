package io.locker.driver;

import io.locker.api.LockException;
import io.locker.internal.store.BatchingStore;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.spi.StoreBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Sends the requests of many lock clients of a store together.
 *
 * <p>The locks are divided into batches that proceed independently: the first on the calling thread, and the others on
 * a few threads of the client. In each round, a batch takes the next request of each of its locks. The writes share one
 * call of the store, and so do the questions for dead sessions. Any other request is sent alone. No thread waits for
 * another, and each lock client sees the same responses as if it had sent its requests by itself.
 *
 * <p>Each write of a batch has its own result. A write that does not fit into the batch is sent alone, and so are all
 * writes of a batch that the store has refused.
 */
final class StoreBatchSender {
    /** Enough for a takeover: a refused write, the question for dead sessions, and the write that removes them. */
    private static final int MAX_ROUNDS = 4;

    /** The store must answer this many calls within one request timeout, even if it serves one at a time. */
    private static final int CALLS_AT_ONCE = 8;

    private final StoreAdapter adapter;
    private final ClientContext client;
    private final StoreBackend store;

    /** A request that its lock client regards as in flight, and that must therefore get a response. */
    private record Pending(StoreLockDriver driver, BackendRequest request) {}

    StoreBatchSender(StoreAdapter adapter, StoreBackend store) {
        this.adapter = adapter;
        client = adapter.client();
        this.store = store;
    }

    int batchSize() {
        return store instanceof BatchingStore batching ? batching.maxBatch() : 1;
    }

    /** Returns how many locks a caller may try at once. */
    int maxTries() {
        return CALLS_AT_ONCE * batchSize();
    }

    /** Sends the pending requests of the drivers. This thread begins no request once {@code late} returns true. */
    void drive(List<StoreLockDriver> drivers, BooleanSupplier late) {
        int size = batchSize();
        for (int from = size; from < drivers.size(); from += size) {
            List<StoreLockDriver> batch = drivers.subList(from, Math.min(drivers.size(), from + size));
            client.threads().sendBatch(() -> begin(batch, () -> false));
        }
        begin(drivers.subList(0, Math.min(drivers.size(), size)), late);
    }

    /** Sends one batch after the other on this thread, and leaves out the rest once it is late. */
    void driveInTurn(List<StoreLockDriver> drivers, BooleanSupplier late) {
        int size = batchSize();
        for (int from = 0; from < drivers.size() && !late.getAsBoolean(); from += size) {
            begin(drivers.subList(from, Math.min(drivers.size(), from + size)), () -> false);
        }
    }

    private void begin(List<StoreLockDriver> batch, BooleanSupplier late) {
        for (StoreLockDriver driver : batch) {
            if (late.getAsBoolean() || !driver.measureStoreTimeIfNeeded()) {
                break;
            }
        }
        sendRound(batch, 0, late);
    }

    private void sendRound(List<StoreLockDriver> batch, int round, BooleanSupplier late) {
        if (round == MAX_ROUNDS) {
            batch.forEach(driver -> driver.drive(() -> true)); // other callers keep these locks busy
            return;
        }
        if (late.getAsBoolean()) {
            client.threads().sendBatch(() -> begin(batch, () -> false));
            return;
        }
        List<Pending> writes = new ArrayList<>();
        List<Pending> questions = new ArrayList<>();
        for (StoreLockDriver driver : batch) {
            BackendRequest request = driver.nextRequest();
            switch (request) {
                case null -> {}
                case BackendRequest.Write _ -> writes.add(new Pending(driver, request));
                case BackendRequest.FindDeadSessions _ -> questions.add(new Pending(driver, request));
                case BackendRequest.Read _,
                        BackendRequest.Post _,
                        BackendRequest.OpenSession _,
                        BackendRequest.Heartbeat _,
                        BackendRequest.CloseSession _ -> sendAloneLater(new Pending(driver, request), round);
            }
        }
        if (!writes.isEmpty() && !questions.isEmpty()) {
            client.threads().sendBatch(() -> sendRound(ask(questions), round + 1, () -> false));
        }
        if (!writes.isEmpty() || !questions.isEmpty()) {
            sendRound(writes.isEmpty() ? ask(questions) : write(writes, round), round + 1, late);
        }
    }

    private void sendAloneLater(Pending pending, int round) {
        client.threads().sendBatch(() -> sendRound(sendAlone(pending), round + 1, () -> false));
    }

    private List<StoreLockDriver> sendAlone(Pending pending) {
        pending.driver.onResponse(adapter.send(pending.request, StoreLockDriver.NO_LISTENER));
        return List.of(pending.driver);
    }

    /** Asks for all suspects at once, and returns the drivers. Each has read its record before, as it must. */
    private List<StoreLockDriver> ask(List<Pending> questions) {
        Set<String> suspects = new TreeSet<>();
        questions.forEach(question -> suspects.addAll(suspectsOf(question)));
        BackendResponse response =
                adapter.send(new BackendRequest.FindDeadSessions(suspects), StoreLockDriver.NO_LISTENER);
        for (Pending question : questions) {
            if (response instanceof BackendResponse.DeadSessions found) {
                Set<String> dead = new TreeSet<>(suspectsOf(question));
                dead.retainAll(found.dead());
                question.driver.onResponse(new BackendResponse.DeadSessions(dead));
            } else {
                question.driver.onResponse(response);
            }
        }
        return questions.stream().map(Pending::driver).toList();
    }

    private static Set<String> suspectsOf(Pending question) {
        return ((BackendRequest.FindDeadSessions) question.request).suspects();
    }

    /** Sends the writes, and returns the drivers that have had their response. */
    private List<StoreLockDriver> write(List<Pending> writes, int round) {
        if (writes.size() == 1) {
            return sendAlone(writes.getFirst());
        }
        List<BatchingStore.Outcome> outcomes = outcomesOf(writes);
        List<StoreLockDriver> answered = new ArrayList<>();
        for (int i = 0; i < writes.size(); i++) {
            Pending write = writes.get(i);
            BatchingStore.Outcome outcome = outcomes.get(i);
            LockException failure = outcome.failure();
            if (outcome.result() != null) {
                write.driver.onResponse(new BackendResponse.Written(outcome.result()));
                answered.add(write.driver);
            } else if (failure != null) {
                write.driver.onResponse(new BackendResponse.Failed(failure));
                answered.add(write.driver);
            } else {
                sendAloneLater(write, round);
            }
        }
        return answered;
    }

    private List<BatchingStore.Outcome> outcomesOf(List<Pending> writes) {
        List<BatchingStore.Write> batch = writes.stream()
                .map(pending -> (BackendRequest.Write) pending.request)
                .map(write -> new BatchingStore.Write(write.swap(), write.release()))
                .toList();
        return adapter.writeAll((BatchingStore) store, batch);
    }
}
