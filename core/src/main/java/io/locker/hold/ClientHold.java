package io.locker.hold;

import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.Release;
import io.locker.driver.ClaimDriver;
import io.locker.driver.ClaimHandle;
import io.locker.driver.ClientContext;
import io.locker.driver.LockInfoFactory;
import io.locker.driver.SessionDriver;
import io.locker.internal.holding.HoldOrigin;
import io.locker.internal.work.WatchedHold;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.HoldLifecycle;
import io.locker.protocol.HoldLifecycle.Phase;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Claim;
import io.locker.statemachine.Grant;
import java.lang.ref.Cleaner;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link HoldLifecycle} on real threads, and owns the claim from its grant to its end. The program gets a
 * {@link LeakDetectingHold}, which forwards to this class.
 */
public final class ClientHold implements Hold, HoldOrigin.Known, WatchedHold.OfGrant {
    private final HoldContext context;
    private final ClientContext client;
    private final TimeSource time;
    private final ClaimHandle handle;
    private final SessionDriver session;
    private final Grant grant;
    private final HeldGrant heldGrant;
    private final Optional<LockInfo.AttachedValue> attached;
    private final String actor;
    private final HoldLogger log;
    private final AtomicReference<HoldLifecycle> state;
    private final AtomicReference<@Nullable Extras> extras = new AtomicReference<>();
    /** Completes when the client gives up the grant. The holds before and after a change of mode share it. */
    private final CompletableFuture<Boolean> grantEnded;

    private final CompletableFuture<Optional<Loss.Reason>> outcome;

    private volatile long waitTimeNanos;
    private volatile Consumer<ClientHold> lostGrantRelease = LostGrantReleases::releaseAlone;
    private volatile TimeSource.@Nullable Timer maxHoldTimer;
    private volatile Cleaner.@Nullable Cleanable leakDetector;

    /** The parts that most holds never use, and that are therefore created on demand. */
    private record Extras(
            HoldNotifications notifications,
            HoldChangeSender changes,
            LockModeConversion conversion,
            ReentrantLock extending) {}

    /** Creates the hold of a claim that was just granted. */
    public ClientHold(HoldContext context, ClaimHandle handle, ClaimUpdate.Granted granted, AcquireOptions options) {
        this.context = context;
        client = context.client();
        time = client.time();
        this.handle = handle;
        session = handle.session();
        grant = granted.grant();
        LockDetails lock = granted.lock();
        attached = LockInfoFactory.attached(lock.attached(), lock.now());
        actor = context.localActor(options);
        waitTimeNanos = HoldLifecycle.nanosOf(options.waitAtMost());
        outcome = new CompletableFuture<>();
        grantEnded = new CompletableFuture<>();
        log = new HoldLogger(this, client.threads());
        state = new AtomicReference<>(HoldLifecycle.granted(
                handle.name(),
                grant.token(),
                time.nanos(),
                HoldLifecycle.longest(options, session.lease()),
                options.holdAtLeast().toNanos()));
        heldGrant = new HeldGrant(this);
        context.deadlocks().held(actor, this); // before anything can end it
        session.add(heldGrant);
        handle.passTo(heldGrant::onUpdate);
        startMaxHoldTimer();
    }

    /** Creates the hold that continues another one in a new mode. */
    private ClientHold(ClientHold previous, Grant grant) {
        context = previous.context;
        client = previous.client;
        time = previous.time;
        handle = previous.handle;
        session = previous.session;
        this.grant = grant;
        attached = previous.attached;
        actor = previous.actor;
        waitTimeNanos = previous.waitTimeNanos;
        grantEnded = previous.grantEnded;
        outcome = previous.outcome;
        log = new HoldLogger(this, client.threads());
        state = new AtomicReference<>(previous.lifecycle().successor(grant.token()));
        heldGrant = previous.heldGrant;
        context.deadlocks().held(actor, this);
        heldGrant.passTo(this);
        startMaxHoldTimer();
    }

    /** Gives a part of a multi-lock, which has had no hold times, those of the options, and their wait time. */
    public void countTimesFrom(long grantedAt, AcquireOptions options, LostGrantReleases releases) {
        lostGrantRelease = releases::release;
        waitTimeNanos = HoldLifecycle.nanosOf(options.waitAtMost());
        if (apply(hold -> hold.restart(
                grantedAt,
                HoldLifecycle.longest(options, session.lease()),
                options.holdAtLeast().toNanos()))) {
            startMaxHoldTimer();
        }
    }

    private void startMaxHoldTimer() {
        if (lifecycle().hasEnd()) {
            maxHoldTimer = time.at(lifecycle().endsAt(), this::onMaxHoldReached);
            if (phase() != Phase.HELD) {
                cancelMaxHoldTimer();
            }
        }
    }

    /** Applies an event, and returns whether it had an effect. */
    @SuppressWarnings("ReferenceEquality") // an event without effect returns the same instance
    boolean apply(UnaryOperator<HoldLifecycle> event) {
        while (true) {
            HoldLifecycle before = lifecycle();
            HoldLifecycle after = event.apply(before);
            if (after == before || state.compareAndSet(before, after)) {
                return after != before;
            }
        }
    }

    private Phase phase() {
        return lifecycle().phase();
    }

    /** Returns the holds of a session that have not ended, or whose minimum hold time the backend has yet to record. */
    public static Stream<ClientHold> of(SessionDriver session) {
        return session.holds().stream().map(held -> ((HeldGrant) held).current());
    }

    // Queries.

    public ClaimHandle handle() {
        return handle;
    }

    @Override
    public LockName name() {
        return handle.name();
    }

    @Override
    public LockMode mode() {
        return grant.claim().demand().mode();
    }

    @Override
    public FencingToken token() {
        return lifecycle().token();
    }

    @Override
    public String session() {
        return session.id();
    }

    @Override
    public Optional<LockInfo.AttachedValue> attached() {
        return attached;
    }

    @Override
    public HoldOrigin origin() {
        return context.origin();
    }

    @Override
    public long waitTimeNanos() {
        return waitTimeNanos;
    }

    @Override
    public long requestLimitNanos() {
        long now = time.nanos();
        return lifecycle().deadline(now + client.requestTimeout().toNanos()) - now;
    }

    @Override
    public HeldGrant heldGrant() {
        return heldGrant;
    }

    @Override
    public long heldNanos() {
        return time.nanos() - lifecycle().grantedAt();
    }

    @Override
    public long leaseNanos() {
        return session.lease().toNanos();
    }

    ClientContext client() {
        return client;
    }

    Claim claim() {
        return grant.claim();
    }

    HoldLifecycle lifecycle() {
        return Objects.requireNonNull(state.get());
    }

    HoldLogger log() {
        return log;
    }

    /** The hold as fields for a message. */
    String fields() {
        return "name=" + name().value() + " token=" + token();
    }

    public long lingerMicros() {
        return lifecycle().lingerMicros(time.nanos());
    }

    /** Runs a task, which must not block, when the grant is released or lost. */
    public void whenGrantEnds(Runnable task) {
        CompletableFuture<?> _ = grantEnded.thenRun(task);
    }

    /** Returns the future that observers follow. It yields the reason for a loss, or nothing after a release. */
    public CompletableFuture<Optional<Loss.Reason>> outcome() {
        return outcome;
    }

    // Validity.

    @Override
    public boolean isValid() {
        HoldLifecycle current = lifecycle(); // read once, so that a concurrent extend cannot revive an expired hold
        if (current.isValid(session.deadline(), time.nanos())) {
            return true;
        }
        noticeExpiry(current);
        return false;
    }

    /** Returns whether the hold is valid, like {@link #isValid()} but without side effects. */
    public boolean isHeld() {
        return lifecycle().isValid(session.deadline(), time.nanos());
    }

    /** Reports a deadline that has passed, without waiting for its timer. */
    private void noticeExpiry(HoldLifecycle invalid) {
        if (invalid.phase() == Phase.HELD && invalid.isOver(time.nanos())) {
            onMaxHoldReached();
        } else if (invalid.phase() == Phase.HELD) {
            session.triggerDeadlineCheck();
        }
    }

    private long deadline() {
        return lifecycle().deadline(session.deadline());
    }

    @Override
    public Duration remaining() {
        return isValid() ? Duration.ofMillis(Math.max(0, (deadline() - time.nanos()) / 1_000_000)) : Duration.ZERO;
    }

    @Override
    public void check() {
        if (!isValid()) {
            throw whyInvalid();
        }
    }

    private RuntimeException whyInvalid() {
        return lifecycle().isReleased()
                ? new IllegalStateException("The hold was released. " + fields())
                : new LockLostException(loss(), null, null);
    }

    /** Returns the loss. After the deadline it is known even if the session has not reported it yet. */
    Loss loss() {
        Loss known = lifecycle().loss();
        return known != null
                ? known
                : new Loss(sessionLossOr(Loss.Reason.EXPIRED), name(), token(), "The deadline has passed.");
    }

    private Loss.Reason sessionLossOr(Loss.Reason reason) {
        return Objects.requireNonNullElse(session.lossReason(), reason);
    }

    // Callbacks and changes.

    private Extras extras() {
        if (extras.get() == null) {
            HoldNotifications notifications =
                    new HoldNotifications(client.threads().callbacks(), time, this::deadline, log);
            HoldChangeSender changes = new HoldChangeSender(client, this);
            LockModeConversion conversion = new LockModeConversion(context, this, actor);
            extras.compareAndSet(null, new Extras(notifications, changes, conversion, new ReentrantLock()));
        }
        return Objects.requireNonNull(extras.get());
    }

    private HoldNotifications notifications() {
        HoldNotifications notifications = extras().notifications;
        if (phase() != Phase.HELD) {
            notifications.end(); // they may not have existed when the hold ended
        }
        return notifications;
    }

    @Override
    public CompletableFuture<Loss> lost() {
        return notifications().lost();
    }

    @Override
    public void onDanger(Duration before, Runnable act) {
        notifications().onDanger(before, act);
    }

    @Override
    public void onContended(Runnable act) {
        notifications().onContended(act);
    }

    @Override
    public void extend(Duration maxHold, Duration holdAtLeast) {
        AcquireOptions times = AcquireOptionValidation.checkExtension(maxHold, holdAtLeast);
        if (!holdAtLeast.isZero()) {
            client.requireTime("holdAtLeast is not supported", name());
        }
        long longest = times.maxHold().orElseThrow().toNanos();
        long least = times.holdAtLeast().toNanos();
        ReentrantLock extending = extras().extending;
        extending.lock();
        try {
            if (!apply(hold -> hold.extend(longest, least, session.deadline(), time.nanos()))) {
                noticeExpiry(lifecycle());
                throw whyInvalid();
            }
            cancelMaxHoldTimer();
            startMaxHoldTimer();
        } finally {
            extending.unlock();
        }
        notifications().deadlineMoved();
        if (phase() != Phase.HELD) {
            throw whyInvalid();
        }
    }

    /** Returns the sender of operations that change this hold. */
    public HoldChangeSender changes() {
        return extras().changes;
    }

    @Override
    public void attach(String text, Duration keepFor) {
        changes().attach(text, keepFor);
    }

    @Override
    public Hold upgrade(AcquireOptions options) throws InterruptedException {
        return LeakDetectingHold.of(extras().conversion.upgrade(options));
    }

    @Override
    public Optional<Hold> tryUpgrade() {
        return extras().conversion.tryUpgrade().map(LeakDetectingHold::of);
    }

    @Override
    public Hold downgrade(LockMode mode) {
        heldGrant.forgetContention();
        return LeakDetectingHold.of(extras().conversion.downgrade(mode));
    }

    /** Returns the hold that replaces this one after a change of mode, or throws if the change failed. */
    ClientHold converted(ClaimUpdate update) {
        if (update instanceof ClaimUpdate.Converted converted && apply(HoldLifecycle::replace)) {
            cleanUp();
            return new ClientHold(this, converted.grant());
        }
        changes().throwIfFailed(update);
        throw missingAtBackend();
    }

    // Losses.

    void onContention() {
        context.listener().contended(name(), grant);
        notifications().contended();
    }

    /** If the session is lost too, its reason takes precedence. */
    void loseGrant(Loss.Reason reason, String detail) {
        lose(sessionLossOr(reason), detail);
    }

    /** Records that another client or the store has ended the hold, and returns the exception to throw. */
    RuntimeException missingAtBackend() {
        loseGrant(Loss.Reason.BROKEN, "The backend no longer has the grant.");
        return whyInvalid();
    }

    /** Marks this hold as lost, or the one that has replaced it. Does not block, and records only the first reason. */
    public void lose(Loss.Reason reason, String detail) {
        heldGrant.lose(reason, detail);
    }

    /** Ends a hold whose mode at the backend is unknown, and releases its grant. */
    void loseInUnknownMode() {
        loseGrant(Loss.Reason.BACKEND_DOWN, "The backend did not confirm the downgrade.");
        lostGrantRelease.accept(this);
    }

    void onLoss(Loss.Reason reason, String detail) {
        loseBy(hold -> hold.lose(reason, detail));
    }

    private void onMaxHoldReached() {
        if (phase() == Phase.HELD) {
            loseBy(HoldLifecycle::expire);
            lostGrantRelease.accept(this);
        }
    }

    private void loseBy(UnaryOperator<HoldLifecycle> event) {
        context.listener().beforeLoss();
        if (apply(event)) {
            session.remove(heldGrant);
            cleanUp();
            Loss loss = reportLoss();
            grantEnded.complete(true);
            handle.endChanges(new ClaimUpdate.Lost(handle.id(), loss.reason(), loss.detail()));
            if (session.isOver()) {
                handle.driver().forget(handle);
            }
        }
    }

    private Loss reportLoss() {
        Loss loss = loss();
        heldGrant.tellWatches();
        notifications().tellLoss(loss);
        log.lost(loss);
        reportLossIfReceived();
        return loss;
    }

    /** No work has run under a hold that the program has not received, so observers hear of its loss only then. */
    private void reportLossIfReceived() {
        Loss loss = lifecycle().loss();
        if (loss != null && leakDetector != null) {
            outcome.complete(Optional.of(loss.reason()));
        }
    }

    // The release.

    @Override
    public Release release() {
        beginRelease();
        if (awaitsReleaseResponse()) {
            ClaimDriver driver = handle.driver();
            ClaimWaits.awaitUpdate(client.deadline(), driver.endOrOutage(handle), driver);
        }
        return releaseOutcome();
    }

    @Override
    public CompletableFuture<Release> releaseAsync() {
        endBy(client.threads()::requestOrRun);
        if (!awaitsReleaseResponse()) {
            return CompletableFuture.completedFuture(releaseOutcome());
        }
        return client.threads()
                .promise(ClaimWaits.within(client, handle.driver().endOrOutage(handle)), _ -> releaseOutcome());
    }

    /** Returns whether the caller who has ended the hold has a response to wait for. */
    boolean awaitsReleaseResponse() {
        return phase() == Phase.LOST ? heldGrant.isReleasedAfterWork() : !continuesInSuccessor();
    }

    /** Returns whether the grant lives on in another mode, so that this hold has no response to wait for. */
    private boolean continuesInSuccessor() {
        return phase() == Phase.REPLACED && !handle.end().isDone();
    }

    /** Does not wait for the response: during an outage, that would block the threads that reconnect and retry. */
    public void releaseInBackground() {
        client.threads().request(() -> endBy(Runnable::run));
    }

    /** Ends the hold, and sends the release on the given executor. */
    public void endBy(Executor sender) {
        if (beginRelease()) {
            sender.execute(() -> handle.driver().drive(handle.end()::isDone));
        }
    }

    /** Does the same, and also ensures that the release is queued if another thread is just ending the hold. */
    public void endBeforeNextClaim(Executor sender) {
        endBy(sender);
        ensureReleaseIsQueued();
    }

    /** Ends a hold that the program has never received, without its minimum hold time, and queues the release. */
    void beginGivingBack() {
        beginRelease(hold -> hold.giveBack(session.deadline(), time.nanos()));
        ensureReleaseIsQueued();
    }

    private void ensureReleaseIsQueued() {
        if (phase() == Phase.RELEASED) {
            context.deadlocks().ended(actor, this);
            handle.release(lingerMicros()); // the handle admits only the first release
        }
    }

    /** Ends the hold and queues the release; returns false if the hold was not valid. */
    boolean beginRelease() {
        return beginRelease(hold -> hold.release(session.deadline(), time.nanos()));
    }

    private boolean beginRelease(UnaryOperator<HoldLifecycle> release) {
        if (leakDetector == null) {
            outcome.complete(Optional.empty()); // the program will never receive the hold
        }
        if (apply(release)) {
            cleanUp();
            queueRelease();
            grantEnded.complete(true);
            return true;
        }
        noticeExpiry(lifecycle());
        if (phase() == Phase.HELD) {
            loseGrant(Loss.Reason.EXPIRED, "The deadline has passed.");
            lostGrantRelease.accept(this);
        }
        return false;
    }

    /** A closing client must find a grant with a minimum hold time, because ending the session would free the lock. */
    private void queueRelease() {
        long linger = lingerMicros();
        handle.release(linger);
        if (linger == 0) {
            session.remove(heldGrant);
        } else {
            CompletableFuture<?> _ = handle.end().thenRun(() -> session.remove(heldGrant));
        }
    }

    /** Interprets the response to a release, once the caller has stopped waiting for it. */
    Release releaseOutcome() {
        if (continuesInSuccessor()) {
            return Release.RELEASED;
        }
        ClaimUpdate update = handle.end().getNow(null);
        if (update != null && apply(hold -> hold.onReleaseResponse(update, session.isOver()))) {
            reportLoss();
        }
        if (phase() == Phase.LOST) {
            return Release.ALREADY_LOST;
        }
        if (phase() != Phase.REPLACED) {
            outcome.complete(Optional.empty());
        }
        if (update == null) {
            LockException cause = ClaimWaits.recentFailure(client, handle.driver());
            String rest = "; the client will retry in the background. " + fields();
            throw new OutcomeUnknownException(ClaimWaits.unconfirmed("the release", rest, cause), cause);
        }
        return Release.RELEASED;
    }

    @Override
    public void close() {
        try {
            release();
        } catch (LockException | IllegalStateException e) {
            // The client keeps retrying and the lease expires anyway, so the caller of close could do nothing.
        }
    }

    /** Records the acquiring thread, and the leak detector to cancel when the hold ends. */
    void ownedBy(Thread taker, Cleaner.Cleanable watch) {
        leakDetector = watch;
        log.takenBy(taker);
        if (phase() != Phase.HELD) {
            watch.clean();
            reportLossIfReceived();
        }
    }

    /** Called when the program has dropped the hold. The lock stays taken, because the work may still be running. */
    void forgotten() {
        if (phase() == Phase.HELD) {
            log.forgotten();
        }
    }

    private void cleanUp() {
        context.deadlocks().ended(actor, this);
        cancelMaxHoldTimer();
        Cleaner.Cleanable watch = leakDetector;
        if (watch != null) {
            watch.clean();
        }
        Extras used = extras.get();
        if (used != null) {
            used.notifications.end();
        }
    }

    private void cancelMaxHoldTimer() {
        TimeSource.Timer timer = maxHoldTimer;
        if (timer != null) {
            timer.cancel();
        }
    }

    @Override
    public String toString() {
        return "Hold[name=" + name().value() + " mode=" + mode() + " token=" + token() + " state="
                + (lifecycle().isReleased() ? Phase.RELEASED : phase()) + "]";
    }
}
