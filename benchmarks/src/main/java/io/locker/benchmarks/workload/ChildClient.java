package io.locker.benchmarks.workload;

import io.locker.benchmarks.clients.ClientOptions;
import io.locker.benchmarks.clients.ComparedClient;
import io.locker.benchmarks.clients.ComparedLock;
import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.lab.Answer;
import io.locker.benchmarks.lab.ChildProcess;
import io.locker.benchmarks.lab.ChildState;
import io.locker.benchmarks.lab.Command;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A client in a child process. Safe for use by several threads.
 *
 * @param process where the client runs
 * @param id its name in commands
 */
public record ChildClient(ChildProcess process, String id) {
    /** The time for opening a client or taking a free lock, while many processes start at once. */
    public static final Duration SETUP_TIMEOUT = Duration.ofMinutes(2);

    /** Opens a client with the library's default options. */
    public static ChildClient open(ChildProcess process, Competitor competitor, String address) throws IOException {
        return open(process, new ClientSpec(competitor, address, ClientOptions.DEFAULTS), SETUP_TIMEOUT);
    }

    static ChildClient open(ChildProcess process, ClientSpec spec, Duration timeout) throws IOException {
        String id = UUID.randomUUID().toString();
        Answer.await(process.send(new Open(id, spec)), timeout).orThrow();
        return new ChildClient(process, id);
    }

    /** Waits for a lock without a time limit. The result is the token. */
    public CompletableFuture<Answer<Long>> acquire(String name) {
        return process.send(new Acquire(id, name));
    }

    /** Asks whether the library calls the hold valid. */
    public CompletableFuture<Answer<Boolean>> isValid(String name) {
        return process.send(new IsValid(name));
    }

    /** Releases a lock, now or when it is granted. */
    public CompletableFuture<Answer<Boolean>> release(String name) {
        return process.send(new ReleaseHold(name));
    }

    /** Releases a lock, and ignores the outcome. */
    public void abandon(String name) {
        CompletableFuture<?> _ = release(name);
    }

    /** Closes the client, and waits at most so long for that. */
    public void close(Duration timeout) {
        Answer.await(process.send(new Close(id)), timeout);
    }

    private record Open(String client, ClientSpec spec) implements Command<Boolean> {
        @Override
        public Boolean run(ChildState state) throws Exception {
            state.put(ComparedClient.class, client, spec.competitor().open(spec.address(), spec.options()));
            return true;
        }
    }

    private record Close(String client) implements Command<Boolean> {
        @Override
        public Boolean run(ChildState state) {
            state.remove(ComparedClient.class, client).close();
            return true;
        }
    }

    /** Each lock name has one thread, because other libraries bind a lock to the thread that acquired it. */
    private interface LockCommand<R extends Serializable> extends Command<R> {
        String name();

        @Override
        default void schedule(ChildState state, Runnable task) {
            if (state.find(ExecutorService.class, name()).isEmpty()) {
                state.put(ExecutorService.class, name(), Executors.newSingleThreadExecutor());
            }
            state.get(ExecutorService.class, name()).execute(task);
        }
    }

    private record Acquire(String client, String name) implements LockCommand<Long> {
        @Override
        public Long run(ChildState state) throws Exception {
            ComparedLock lock = state.get(ComparedClient.class, client).lock(name);
            lock.acquire();
            state.put(ComparedLock.class, name, lock);
            return lock.token();
        }
    }

    private record IsValid(String name) implements LockCommand<Boolean> {
        @Override
        public Boolean run(ChildState state) {
            return state.find(ComparedLock.class, name)
                    .filter(ComparedLock::isValid)
                    .isPresent();
        }
    }

    private record ReleaseHold(String name) implements LockCommand<Boolean> {
        @Override
        public void schedule(ChildState state, Runnable task) {
            LockCommand.super.schedule(state, task);
            state.remove(ExecutorService.class, name).shutdown();
        }

        @Override
        public Boolean run(ChildState state) throws Exception {
            state.remove(ComparedLock.class, name).release();
            return true;
        }
    }
}
