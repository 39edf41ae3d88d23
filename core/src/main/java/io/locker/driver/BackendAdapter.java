package io.locker.driver;

import io.locker.api.Liveness;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.internal.store.ValueSwap;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The interface to the backend for a set of lock names: a store, a service, or one partition of a log. All other lock
 * logic is independent of the backend.
 */
public interface BackendAdapter {

    /** Prepares the backend for requests before a session's lease begins; blocks for at most the request timeout. */
    void join();

    /** Returns whether {@link #join} has made progress, even if it then timed out. */
    default boolean hasBegunToJoin() {
        return false;
    }

    /** Sends a session's request, and blocks until the response arrives. */
    BackendResponse send(BackendRequest request, SessionDriver session);

    /** Called when a session has opened, so that this client starts its share of the clean-up. */
    void sessionOpened();

    /** Ends the claims of a session that has ended. */
    void sessionEnded(SessionDriver session, Function<LockName, LockException> why);

    /** Submits a new claim, with the listener for its first updates. */
    ClaimHandle want(
            LockName name, SessionDriver session, LockOperation operation, BiConsumer<ClaimHandle, ClaimUpdate> turn);

    /** Returns how many locks a caller may try at once, so that the backend answers all within a request timeout. */
    int maxTries();

    /** Returns whether this client is known to have a claim on a lock. It is only a hint. */
    default boolean isClaimed(LockName name) {
        return false;
    }

    /** Sends the submitted operations of several claims together, as {@link ClaimDriver#drive} does for one. */
    void driveAll(List<ClaimHandle> claims, BooleanSupplier satisfied, BooleanSupplier late);

    /** Submits a break. It opens the session only if this backend needs one to carry the operation. */
    default ClaimHandle breakHolds(
            LockName name,
            Supplier<SessionDriver> session,
            LockOperation.BreakHolds operation,
            BiConsumer<ClaimHandle, ClaimUpdate> turn) {
        return want(name, session.get(), operation, turn);
    }

    /** Returns whether a session holds, awaits or is releasing a lock. */
    boolean hasClaimsOf(SessionDriver session);

    /** Returns those claims. */
    List<ClaimHandle> claimsOf(SessionDriver session);

    /** Returns whether a client without claims closes all its sessions here, and then sends nothing. */
    default boolean suspendsWhenIdle() {
        return false;
    }

    /** Stops all background work until the next request, unless some is in progress; returns whether it did. */
    boolean suspendIfIdle();

    LockInfo inspect(LockName name);

    /** Reads a lock for a change of its value. A backend without swaps returns empty, and sends no request. */
    default Optional<ValueSwap.Reading> readForSwap(LockName name) {
        return Optional.empty();
    }

    /** Returns whether a claim costs more after another client's recent use of the lock, unless a read precedes it. */
    default boolean guessesVersions() {
        return false;
    }

    /** Returns the current state of several locks. Unless the backend reads in batches, each is inspected alone. */
    default List<LockInfo> inspectAll(List<LockName> names, Function<LockName, LockInfo> inspectOne) {
        return names.stream().map(inspectOne).toList();
    }

    /** Returns several locks with the liveness of their sessions, which is unknown unless the backend can tell. */
    default List<LockStatus> statusOf(List<LockName> names, Function<LockName, LockInfo> inspectOne) {
        return LivenessCheck.assuming(Liveness.UNKNOWN, inspectAll(names, inspectOne));
    }

    /** Returns the means to watch sessions; empty if the backend ends dead ones by itself. */
    default Optional<SessionObserver> sessionObserver() {
        return Optional.empty();
    }

    /** Reads how long the backend still grants no lock; zero if it has not paused. */
    default Duration remainingPause(LockName name) {
        return Duration.ZERO;
    }

    /** Returns whether a new client knows that a session is alive only when it has seen its next heartbeat. */
    default boolean watchesHeartbeats() {
        return false;
    }

    /** Passes the locks with a prefix to an action in order, or returns false if the backend lists only names. */
    default boolean listWithStatus(String prefix, Consumer<LockStatus> action) {
        return false;
    }

    /**
     * Returns whether the backend runs a lock table. A table limits claims, and detects dead holders. A store leaves
     * both to the client, and reads in batches.
     */
    default boolean hasLockTable() {
        return true;
    }

    /** Returns one page of the names in use. */
    List<LockName> names(String prefix, String after, int limit);

    /** Releases and withdraws all claims of a session; those that remain at the deadline end with the session. */
    void leave(SessionDriver session, long giveUpAt);

    /** Stops all activity before the backend is closed. */
    void close();

    /** Ensures that the claims of sessions that end from now on stay at the backend. */
    default void abandon() {}
}
