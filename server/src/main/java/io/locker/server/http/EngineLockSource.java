package io.locker.server.http;

import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.Liveness;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.api.OutcomeUnknownException;
import io.locker.driver.LockInfoFactory;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.service.ServiceMessage.NamesListed;
import io.locker.statemachine.Command;
import io.locker.statemachine.Reply;
import io.locker.ui.model.LockSource;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;

/**
 * Reads and breaks the locks of this node's engine, with the rights that an acceptor grants. Its methods block, so a
 * network thread must not call them.
 */
final class EngineLockSource implements LockSource {
    /** Calls have their own time limit. This one ends the wait if the network threads stop first. */
    private static final long MAX_WAIT_SECONDS = 60;

    /** Bounds the memory of the responses that have arrived but are not read yet. */
    private static final int MAX_INSPECTIONS = 16;

    private final String address;
    private final EngineConnectionCache connections;
    private final EventExecutor loop;
    private final ConnectionAcceptor acceptor;

    EngineLockSource(
            String address, EngineConnectionCache connections, EventExecutor loop, ConnectionAcceptor acceptor) {
        this.address = address;
        this.connections = connections;
        this.loop = loop;
        this.acceptor = acceptor;
    }

    /** Returns a source with the rights of a user. The engine checks and audits the user's breaks. */
    EngineLockSource as(ConnectionAcceptor user) {
        return new EngineLockSource(address, connections, loop, user);
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public List<LockName> names(String after, int limit) {
        return read(connection()
                        .ask(loop, id -> new ServiceCall.ListNames(id, "", after, limit), false)
                        .thenApply(NamesListed.class::cast))
                .names();
    }

    @Override
    public List<LockStatus> statusOf(List<LockName> names) {
        EngineConnection connection = connection();
        Queue<CompletableFuture<LockInspected>> inspections = new ArrayDeque<>();
        Iterator<LockName> unasked = names.iterator();
        List<LockStatus> locks = new ArrayList<>();
        for (LockName name : names) {
            while (unasked.hasNext() && inspections.size() < MAX_INSPECTIONS) {
                inspections.add(ClaimController.inspectLock(connection, loop, unasked.next()));
            }
            locks.add(status(name, read(inspections.remove())));
        }
        return locks;
    }

    /** The engine removes the claims of expired sessions, so the remaining sessions are alive. */
    private static LockStatus status(LockName name, LockInspected inspected) {
        LockInfo info = LockInfoFactory.of(name, inspected);
        Map<String, Liveness> sessions = new HashMap<>();
        info.holders().forEach(holder -> sessions.put(holder.session(), Liveness.ALIVE));
        info.waiters().forEach(waiter -> sessions.put(waiter.session(), Liveness.ALIVE));
        return new LockStatus(info, sessions);
    }

    @Override
    public boolean breakHolds(LockName name, String reason, FencingToken token) {
        Command command = new Command.BreakHolds(name, "web page", reason, token.value());
        return await(connection().reply(loop, command), OutcomeUnknownException::new) instanceof Reply.Done;
    }

    private EngineConnection connection() {
        return read(connections.of(acceptor));
    }

    private static <T> T read(CompletableFuture<T> result) {
        return await(result, BackendUnavailableException::new);
    }

    /** Waits for a result. Throws the engine's own exception, or else one that {@code failure} creates. */
    private static <T> T await(CompletableFuture<T> result, BiFunction<String, Throwable, LockException> failure) {
        try {
            return result.get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof LockException known) {
                throw known;
            }
            throw failure.apply(
                    String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()), e);
        } catch (TimeoutException e) {
            throw failure.apply("The node did not respond in time.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure.apply("The node is being stopped.", e);
        }
    }

    /** Does nothing, because the connections belong to the cache. */
    @Override
    public void close() {}
}
