package io.locker.driver;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.replica.ParticipantSettings;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A log as a backend: runs one {@link LogParticipant} on real threads.
 *
 * <p>A caller appends its operation on its own thread, together with those of other callers. The log's delivery thread
 * applies entries and records their results. Joining the log and saving snapshots run on threads of the client.
 */
final class LogAdapter extends LockTableAdapter {
    private final LogBackend log;
    private final LogFollower feed;
    private final LogParticipant participant;
    private final AtomicInteger discards = new AtomicInteger();
    private final Map<Long, CompletableFuture<BackendResponse>> questions = new HashMap<>();

    LogAdapter(ClientContext client, LogBackend log, ParticipantSettings settings) {
        super(client);
        this.log = log;
        participant = new LogParticipant(settings, now());
        feed = new LogFollower(this, log);
    }

    /** Runs an action on the participant under the mutex, and dispatches the results. */
    <T extends @Nullable Object> T with(Function<LogParticipant, T> act) {
        return guarded(() -> act.apply(participant));
    }

    @Override
    void take(LockName name, LockOperation operation) {
        participant.want(name, operation, now());
    }

    @Override
    void end(String session, Function<LockName, LockException> why) {
        participant.sessionEnded(session, why);
    }

    @Override
    List<ClaimUpdate> updates() {
        return participant.updates();
    }

    @Override
    void handOnAnswers() {
        for (Answer answer : participant.answers()) {
            CompletableFuture<BackendResponse> question = questions.remove(answer.ticket());
            if (question != null) {
                question.complete(answer.seen());
            }
        }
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
        feed.pump(true);
        drive(() -> false);
    }

    @Override
    public void drive(BooleanSupplier satisfied) {
        feed.pump(false);
        while (!satisfied.getAsBoolean()) {
            String entry = with(one -> isClosed() ? null : one.nextAppend(now()));
            if (entry == null) {
                break;
            }
            append(entry);
        }
        rest();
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
        } catch (RuntimeException e) {
            appendFailed(new OutcomeUnknownException("The backend failed with an unexpected error.", e));
        }
    }

    private void appendFailed(LockException why) {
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
                ? ask(one -> one.ask(request), now() + timeout.toNanos(), true)
                : question(one -> one.ask(request));
        return response != null ? response : new BackendResponse.Failed(tooLate());
    }

    /** Sends a request, and waits for at most the request timeout; returns null if no response arrived. */
    private @Nullable BackendResponse question(ToLongFunction<LogParticipant> asks) {
        long deadline = now() + client().requestTimeout().toNanos();
        while (true) {
            int before = discards.get();
            BackendResponse response = ask(asks, deadline, false);
            // A heartbeat with a shorter timeout may have discarded the connection. That must not cut this wait short.
            if (!(response instanceof BackendResponse.Failed) || discards.get() == before || now() - deadline >= 0) {
                return response;
            }
        }
    }

    /** A heartbeat leaves the I/O to another thread, so that its own thread can abort that I/O at the deadline. */
    private @Nullable BackendResponse ask(ToLongFunction<LogParticipant> asks, long deadline, boolean heartbeat) {
        long timeout = deadline - now();
        CompletableFuture<BackendResponse> answer = new CompletableFuture<>();
        long ticket = with(one -> {
            one.restartIfStopped(now());
            long drawn = asks.applyAsLong(one);
            questions.put(drawn, answer);
            return drawn;
        });
        if (heartbeat) {
            client().threads().heartbeat(() -> drive(answer::isDone));
        } else {
            drive(answer::isDone);
        }
        // Joining a log can take several requests, so the wait for the entry has a timeout of its own.
        boolean answered =
                heartbeat ? awaitHeartbeat(answer, deadline, timeout) : time().await(now() + timeout, answer);
        if (!answered || (answer.join() instanceof BackendResponse.Failed && now() - deadline >= 0)) {
            discards.incrementAndGet();
            log.discardSilentConnections(Duration.ofNanos(timeout / 2));
        }
        if (answered) {
            return answer.join();
        }
        boolean unsent = with(one -> {
            questions.remove(ticket);
            return !one.abandon(ticket);
        });
        return unsent ? new BackendResponse.Failed(notReady()) : null;
    }

    private BackendUnavailableException notReady() {
        Progress progress = with(LogParticipant::progress);
        return new BackendUnavailableException(
                "The client has not yet caught up with the log. phase=" + progress.phase() + " applied="
                        + progress.applied() + " target=" + progress.target(),
                null);
    }

    private static OutcomeUnknownException tooLate() {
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
        BackendResponse response = question(LogParticipant::read);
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
    public List<LockName> names(String prefix, String after, int limit) {
        catchUp();
        return with(one -> new ServiceMessageTranslator(one.table())
                .listed(0, prefix, after, limit)
                .names());
    }

    @Override
    public void close() {
        stop();
        feed.close();
    }
}
