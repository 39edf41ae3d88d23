package io.locker.driver;

import io.locker.api.BackendUnavailableException;
import io.locker.api.Liveness;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.failure.BackendBugException;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.replica.ParticipantSettings;
import io.locker.spi.Capability;
import io.locker.spi.LogBackend;
import io.locker.statemachine.Claim;
import io.locker.statemachine.LockState;
import io.locker.statemachine.LockView;
import io.locker.tableclient.LogParticipant;
import io.locker.tableclient.LogParticipant.Answer;
import io.locker.tableclient.LogParticipant.Progress;
import io.locker.tableclient.ServiceMessageTranslator;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A log as a backend: runs one {@link LogParticipant} on real threads.
 *
 * <p>A caller appends its operation on its own thread, together with those of other callers. The log's delivery thread
 * applies entries and records their results. Joining the log and saving snapshots run on threads of the client.
 */
final class LogAdapter extends LockTableAdapter implements SessionObserver {
    private final LogBackend log;
    private final LogFollower feed;
    private final TableSuspender suspender;
    private final LogParticipant participant;
    private final AtomicInteger discards = new AtomicInteger();
    private final Map<Long, CompletableFuture<BackendResponse>> pendingRequests = new HashMap<>();

    LogAdapter(ClientContext client, LogBackend log, ParticipantSettings settings, TableSuspender suspender) {
        super(client);
        this.suspender = suspender;
        this.log = log;
        participant = new LogParticipant(settings, now());
        participant.reportBreaksTo(broken -> client.breaks().add(broken.lock(), broken.note()));
        feed = new LogFollower(this, log);
    }

    /** Runs an action on the participant under the mutex, and dispatches the results. */
    <T extends @Nullable Object> T with(Function<LogParticipant, T> act) {
        return guarded(() -> act.apply(participant));
    }

    @Override
    void applyOperation(LockName name, LockOperation operation) {
        participant.want(name, operation, now());
    }

    @Override
    void endSession(String session, Function<LockName, LockException> why) {
        participant.sessionEnded(session, why);
    }

    @Override
    List<ClaimUpdate> updates() {
        return participant.updates();
    }

    @Override
    void dispatchResponses() {
        for (Answer answer : participant.answers()) {
            CompletableFuture<BackendResponse> pending = pendingRequests.remove(answer.ticket());
            if (pending != null) {
                pending.complete(answer.seen());
            }
        }
    }

    @Override
    void failPendingRequests(LockException why) {
        pendingRequests.values().forEach(pending -> pending.complete(new BackendResponse.Failed(why)));
        pendingRequests.clear();
    }

    @Override
    long due() {
        return participant.due(now());
    }

    @Override
    @Nullable
    String takeWarning() {
        return participant.takeWarning();
    }

    @Override
    long respondedAt() {
        return participant.ownEntryAt();
    }

    @Override
    void work() {
        feed.runPendingIo(true, () -> false);
        drive(() -> false);
    }

    @Override
    public void drive(BooleanSupplier satisfied, BooleanSupplier late) {
        feed.runPendingIo(false, late);
        while (!satisfied.getAsBoolean() && !late.getAsBoolean()) {
            String entry = with(one -> isClosed() ? null : one.nextAppend(now()));
            if (entry == null) {
                break;
            }
            append(entry);
        }
        scheduleNext();
    }

    private void append(String entry) {
        try {
            long index = log.append(entry);
            with(one -> {
                one.appended(index, now());
                return index;
            });
        } catch (LockException e) {
            appendFailed(e);
        } catch (RuntimeException | Error e) {
            appendFailed(client().bugs().unknownOutcome("Append", e));
        }
    }

    private void appendFailed(LockException why) {
        recordFailure(why);
        with(one -> {
            one.appendFailed(why, now());
            return why;
        });
    }

    @Override
    public void join() {
        if (with(LogParticipant::progress).phase() != LogParticipant.Phase.SERVING) {
            catchUp();
        }
    }

    @Override
    public boolean hasBegunToJoin() {
        return feed.hasReceivedEntry() || log.isLoadingSnapshot();
    }

    @Override
    BackendResponse exchange(BackendRequest request, SessionDriver session, Duration timeout) {
        BackendResponse response = request instanceof BackendRequest.Heartbeat
                ? heartbeat(request, timeout.toNanos())
                : sendAndAwait(one -> one.ask(request));
        return response != null ? response : new BackendResponse.Failed(deliveryTimeout());
    }

    /** A request that the participant has accepted, and the future of its response. */
    private record PendingRequest(long ticket, CompletableFuture<BackendResponse> answer) {}

    /**
     * Sends a request, and waits for at most the request timeout; returns null if no response arrived. Joining the log
     * takes several requests, so the timeout begins after them.
     */
    private @Nullable BackendResponse sendAndAwait(ToLongFunction<LogParticipant> asks) {
        return suspender.<@Nullable BackendResponse>request(() -> awaitResponse(asks));
    }

    private @Nullable BackendResponse awaitResponse(ToLongFunction<LogParticipant> asks) {
        CallDeadline deadline = client().deadline();
        boolean joins = with(LogParticipant::progress).phase() != LogParticipant.Phase.SERVING;
        long timeout = client().requestTimeout().toNanos();
        while (true) {
            int before = discards.get();
            PendingRequest pending = submit(asks);
            drive(pending.answer::isDone, joins ? () -> false : deadline::isTooLateToSend);
            boolean answered = (joins ? client().deadline() : deadline).await(pending.answer);
            BackendResponse response = endWait(pending, answered, deadline.at(), timeout);
            // A heartbeat with a shorter timeout may have discarded the connection. That must not cut this wait short.
            if (!(response instanceof BackendResponse.Failed failed)
                    || discards.get() == before
                    || deadline.hasPassed()
                    || BackendBugException.isCauseOf(failed.why())) {
                return response;
            }
            joins = false;
        }
    }

    /** Leaves the I/O to another thread, so that this one can abort that I/O at the deadline. */
    private @Nullable BackendResponse heartbeat(BackendRequest request, long timeout) {
        long deadline = now() + timeout;
        PendingRequest pending = submit(one -> one.ask(request));
        client().threads().heartbeat(() -> drive(pending.answer::isDone));
        return endWait(pending, awaitHeartbeat(pending.answer, deadline, timeout), deadline, timeout);
    }

    private PendingRequest submit(ToLongFunction<LogParticipant> asks) {
        return with(one -> {
            one.restartIfStopped(now());
            PendingRequest pending = new PendingRequest(asks.applyAsLong(one), new CompletableFuture<>());
            pendingRequests.put(pending.ticket, pending.answer);
            return pending;
        });
    }

    /** Ends the wait for a response, and discards silent connections if it has timed out. */
    private @Nullable BackendResponse endWait(PendingRequest pending, boolean answered, long deadline, long timeout) {
        if (!answered || (pending.answer.join() instanceof BackendResponse.Failed && now() - deadline >= 0)) {
            discardSilentConnections(Duration.ofNanos(timeout / 2));
        }
        if (answered) {
            return pending.answer.join();
        }
        boolean unsent = with(one -> {
            pendingRequests.remove(pending.ticket);
            return !one.abandon(pending.ticket);
        });
        return unsent ? new BackendResponse.Failed(notReady()) : null;
    }

    private void discardSilentConnections(Duration silence) {
        discards.incrementAndGet();
        try {
            log.discardSilentConnections(silence);
        } catch (RuntimeException | Error e) {
            recordFailure(client().bugs().unavailable("DiscardSilentConnections", e));
        }
    }

    private BackendUnavailableException notReady() {
        Progress progress = with(LogParticipant::progress);
        return new BackendUnavailableException(
                "The client has not yet caught up with the log. phase=" + progress.phase() + " applied="
                        + progress.applied() + " target=" + progress.target(),
                null);
    }

    private static OutcomeUnknownException deliveryTimeout() {
        return new OutcomeUnknownException("The log did not deliver the entry in time.", null);
    }

    @Override
    public void sessionOpened() {
        // Every participant that follows the log monitors all sessions.
    }

    private static LockInfo info(LogParticipant participant, LockName name) {
        LockView lock = participant.table().lock(name).<LockView>map(one -> one).orElseGet(() -> new LockState(name));
        return LockInfoFactory.of(lock, lock, participant.table().time());
    }

    @Override
    public LockInfo others(ClaimHandle handle) {
        return with(one -> LockInfoFactory.without(
                handle.id(),
                one.table()
                        .lock(handle.name())
                        .<LockView>map(lock -> lock)
                        .orElseGet(() -> new LockState(handle.name())),
                one.table().time()));
    }

    @Override
    public List<Claim> waitingWork(ClaimHandle holder) {
        return with(one -> one.waitingWork(holder.name()));
    }

    @Override
    public int position(ClaimHandle handle) {
        return with(one -> one.position(handle.id()));
    }

    /** Waits until this participant has applied all entries that were in the log at the time of the call. */
    private void catchUp() {
        BackendResponse response = sendAndAwait(LogParticipant::read);
        if (response == null) {
            throw with(LogParticipant::progress).phase() == LogParticipant.Phase.SERVING
                    ? new BackendUnavailableException("The log did not deliver the entry in time.", null)
                    : notReady();
        }
        if (response instanceof BackendResponse.Failed failed) {
            throw failed.why() instanceof BackendUnavailableException unavailable
                    ? unavailable
                    : new BackendUnavailableException("The client failed to read the log to its end.", failed.why());
        }
    }

    @Override
    public LockInfo inspect(LockName name) {
        catchUp();
        return with(one -> info(one, name));
    }

    @Override
    public boolean watchesHeartbeats() {
        return !log.capabilities().has(Capability.STORE_TIME);
    }

    @Override
    public Optional<SessionObserver> sessionObserver() {
        return Optional.of(this);
    }

    @Override
    public LockInfo read(LockName name) {
        return inspect(name);
    }

    @Override
    public Map<String, Liveness> observe(LockName name, Set<String> sessions) {
        catchUp();
        return with(one -> sessions.stream()
                .collect(Collectors.toMap(session -> session, session -> one.liveness(session, now()))));
    }

    @Override
    public List<LockName> names(String prefix, String after, int limit) {
        catchUp();
        return with(one -> new ServiceMessageTranslator(one.table())
                .listed(0, prefix, after, limit)
                .names());
    }

    @Override
    public boolean suspendIfIdle() {
        boolean suspended = with(one -> one.suspendIfIdle(now()));
        if (suspended) {
            feed.endDelivery();
        }
        return suspended;
    }

    @Override
    public void close() {
        stop();
        feed.close();
    }
}
