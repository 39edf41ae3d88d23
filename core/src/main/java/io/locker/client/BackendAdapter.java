package io.locker.client;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.MultiLock;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.spi.Backend;
import io.locker.spi.Capabilities;
import io.locker.spi.PartitionedLog;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Where the claims on some names are made: a store, or one partition of a log. Everything else about locks is the same
 * everywhere.
 */
interface BackendAdapter {

    /** After how many nanoseconds at most a waiter finds out by itself that those in front of it are dead. */
    long lookAgain();

    /** Makes the backend ready to be asked, so that no lease runs meanwhile; blocks for the request timeout at most. */
    void join();

    /** Sends what the keeper of a session asks, and blocks until the answer is there. */
    BackendResponse send(BackendRequest ask, SessionDriver session);

    /** A session is open: from now on this client does its share of the clearing up. */
    void sessionOpened();

    /** A session is over, and its claims with it. */
    void sessionEnded(SessionDriver session, Function<LockName, LockException> why);

    /** Takes a new claim, and who hears the first updates about it. */
    ClaimUpdateTracker want(
            LockName name,
            SessionDriver session,
            LockOperation operation,
            BiConsumer<ClaimUpdateTracker, ClaimUpdate> turn);

    /** Several locks that are taken together. */
    MultiLock all(List<LockName> names);

    /** A lock as it is now. */
    LockInfo inspect(LockName name);

    /** A page of the names in use. */
    List<LockName> names(String prefix, String after, int limit);

    /** Gives back all that a session has and awaits; what cannot be done in time is left to its end. */
    void leave(SessionDriver session, long giveUpAt);

    /** Ends what goes on at the backend, which is closed next. */
    void close();

    /** Who carries out the operations about a claim, on the threads that want them. */
    interface ClaimDriver {

        /** Takes an operation about a claim that has its handle here. */
        void want(LockOperation operation);

        /**
         * Withdraws a claim that has not been answered; one that has is left as it is.
         *
         * @param timeIsUp whether the backend, if it has not said anything about the claim yet, still does so once, and
         *     grants it or not
         */
        void withdrawUnlessAnswered(ClaimUpdateTracker handle, boolean timeIsUp);

        /** Nobody needs updates about this claim any more. */
        void forget(ClaimUpdateTracker handle);

        /** Waits until a thread that is handing out the updates of one answer has handed out all of them. No I/O. */
        void awaitDelivery();

        /**
         * Talks to the backend on this thread until there is nothing to ask, somebody else does, or the caller has what
         * it came for; what is left then goes on on another thread.
         */
        void drive(BooleanSupplier satisfied);

        /** Does the same on another thread. */
        void driveLater();

        /** Who else was at the lock when this client saw it last. */
        LockInfo others(ClaimUpdateTracker handle);

        /**
         * The claims that wait with work at a lock that is held, in order, with those of this client. A service is
         * asked; it may show only the first of very many.
         */
        List<Claim> waitingWork(ClaimUpdateTracker holder);

        /** How many claims are in front of one that waits, as far as is known. */
        int position(ClaimUpdateTracker handle);
    }

    /**
     * All backends of a client, and which of them is the backend of a name: the partition of a log, or the only one.
     */
    final class PartitionRouter {
        private final LockClient client;
        private final Backend backend;
        private final Capabilities capabilities;
        private final List<? extends BackendAdapter> all;

        PartitionRouter(LockClient client, Backend backend, List<? extends BackendAdapter> all) {
            this.client = client;
            this.backend = backend;
            capabilities = backend.capabilities();
            this.all = List.copyOf(all);
        }

        BackendAdapter of(LockName name) {
            return all.get(all.size() == 1 ? 0 : PartitionedLog.partitionOf(name, all.size()));
        }

        Capabilities capabilities() {
            return capabilities;
        }

        /** Several locks that are taken together; no place orders those of several backends. */
        MultiLock all(List<LockName> names) {
            List<BackendAdapter> used = names.stream().map(this::of).distinct().toList();
            return used.size() == 1 ? used.get(0).all(names) : client.inOrder(names);
        }

        /** A page of the names in use. */
        List<LockName> names(String prefix, String after, int limit) {
            if (all.size() == 1) {
                return all.get(0).names(prefix, after, limit);
            }
            return all.stream()
                    .flatMap(place -> place.names(prefix, after, limit).stream())
                    .sorted(Comparator.comparing(LockName::value))
                    .limit(limit)
                    .toList();
        }

        /** Ends all that goes on, and closes the backend. */
        void close() {
            all.forEach(BackendAdapter::close);
            backend.close();
        }
    }

    /**
     * A backend in which one state machine has all claims of the client, whatever their locks: takes operations to it
     * and updates from it, and wakes it when something is due.
     */
    abstract class StateMachineAdapter implements BackendAdapter, ClaimDriver {
        private final LockClient client;
        private final TimeSource time;
        private final StateMachineMutex guard = new StateMachineMutex(this::handOn);
        private final Map<ClaimId, ClaimUpdateTracker> handles = new HashMap<>();
        private boolean closed;
        private TimeSource.@Nullable Timer timer;
        private long timerAt;

        StateMachineAdapter(LockClient client) {
            this.client = client;
            time = client.time();
        }

        /** Hands an operation to the state machine. */
        abstract void take(LockName name, LockOperation operation);

        /** Ends all claims of a session in the state machine. */
        abstract void end(String session, Function<LockName, LockException> why);

        /** Takes the updates from the state machine. */
        abstract List<ClaimUpdate> updates();

        /** Hands on what the state machine answered to questions. */
        abstract void handOnAnswers();

        /** When the state machine is to be asked again. */
        abstract long due();

        final LockClient client() {
            return client;
        }

        final long now() {
            return time.nanos();
        }

        final TimeSource time() {
            return time;
        }

        /** Only under the guard. */
        final boolean isClosed() {
            return closed;
        }

        /** Does something with the state machine under the guard, and hands on what came of it. */
        final <T> T guarded(Supplier<T> act) {
            return guard.with(act);
        }

        /** Does the same for what gives nothing. */
        final void guarded(Runnable act) {
            guard.with(act);
        }

        private void handOn() {
            for (ClaimUpdate updates : updates()) {
                ClaimUpdateTracker handle = handles.get(updates.id());
                if (handle != null && handle.take(updates)) {
                    handles.remove(updates.id());
                }
            }
            handOnAnswers();
        }

        /** Sets the alarm for what is to be done later. */
        final void rest() {
            guarded(() -> {
                long due = due();
                if (!closed && (timer == null || due - timerAt < 0)) {
                    if (timer != null) {
                        timer.cancel();
                    }
                    timerAt = due;
                    timer = time.at(due, this::timeHasCome);
                }
            });
        }

        /** Does not wait for the guard: the timer's thread also serves the heartbeats of all clients. */
        private void timeHasCome() {
            guard.post(() -> timer = null);
            driveLater();
        }

        /** Nothing is to be done any more. */
        final void stop() {
            guarded(() -> {
                closed = true;
                if (timer != null) {
                    timer.cancel();
                }
            });
        }

        @Override
        public final long lookAgain() {
            return 0; // whoever runs the table watches over all sessions
        }

        @Override
        public void sessionEnded(SessionDriver session, Function<LockName, LockException> why) {
            guarded(() -> {
                end(session.id(), why);
            });
        }

        @Override
        public final ClaimUpdateTracker want(
                LockName name,
                SessionDriver session,
                LockOperation operation,
                BiConsumer<ClaimUpdateTracker, ClaimUpdate> turn) {
            ClaimUpdateTracker handle = new ClaimUpdateTracker(operation.id(), name, this, session, turn);
            guard.post(() -> {
                handles.put(operation.id(), handle);
                tell(handle, operation);
                if (session.isOver()) {
                    end(
                            session.id(),
                            lock -> new BackendUnavailableException(
                                    "The session ended before the claim was sent; acquire again. name=" + lock.value()
                                            + " session=" + session.id(),
                                    null));
                } else if (client.isClosed() && !handle.isAnswered()) {
                    tell(handle, new LockOperation.Withdraw(operation.id()));
                }
            });
            return handle;
        }

        @Override
        public final void want(LockOperation operation) {
            guard.post(() -> {
                ClaimUpdateTracker handle = handles.get(operation.id());
                if (handle != null) {
                    tell(handle, operation);
                }
            });
        }

        /**
         * Hands on an operation; if the state machine fails, that is told to those who asked, and not to who has the
         * guard.
         */
        private void tell(ClaimUpdateTracker handle, LockOperation operation) {
            try {
                take(handle.name(), operation);
            } catch (RuntimeException e) {
                LockException why =
                        new BackendUnavailableException("The client failed in a way that it should not.", e);
                if (handle.take(new ClaimUpdate.Failed(operation.id(), why))) {
                    handles.remove(operation.id());
                }
            }
        }

        @Override
        public final void withdrawUnlessAnswered(ClaimUpdateTracker handle, boolean timeIsUp) {
            guarded(() -> {
                if (!handle.isAnswered()) {
                    take(handle.name(), new LockOperation.Withdraw(handle.id(), timeIsUp));
                }
            });
            driveLater();
        }

        @Override
        public final void forget(ClaimUpdateTracker handle) {
            guarded(() -> handles.remove(handle.id(), handle));
        }

        @Override
        public final void awaitDelivery() {
            guarded(() -> {});
        }

        @Override
        public final MultiLock all(List<LockName> names) {
            return new AtomicMultiLock(client, names);
        }

        @Override
        public final void leave(SessionDriver session, long giveUpAt) {
            // The end of the session frees all that it has.
        }
    }
}
