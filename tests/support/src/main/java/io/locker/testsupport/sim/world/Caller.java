package io.locker.testsupport.sim.world;

import io.locker.api.LockName;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.testsupport.sim.world.HoldChecker.Holding;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A thread of a process that locks and unlocks at random. What it does while it holds a lock is its
 * {@linkplain WorkUnderLock work}.
 */
public final class Caller {
    /** The state of a caller. */
    public enum State {
        /** The caller has no claim. */
        IDLE,
        /** The caller is waiting for a grant. */
        WAITING,
        /** The caller believes that it holds the lock. */
        HOLDING,
        /** It waits for its withdrawal or release to be answered. */
        LEAVING
    }

    final CallerEnvironment world;
    final CallerProcess client;
    final SeededRandom dice;
    private final int number;
    private final WorkUnderLock work = new WorkUnderLock(this);
    private @Nullable SimKeptLock kept;
    private @Nullable SimAcquire acquire;
    private @Nullable Caller inner;
    private @Nullable Runnable whenIdle;
    private State state = State.IDLE;
    private long since;
    /** Counts the states it has gone through, so that what was planned in an earlier one is passed over. */
    private long turn;

    private LockSpec lock;
    private List<LockName> together = List.of();
    private @Nullable ClientSession lease;
    private @Nullable ClaimId claim;
    private Demand demand = Demand.exclusive();
    private final List<Holding> holdings = new ArrayList<>();
    private @Nullable SimHold hold;
    /** It drew a ticket, and was not told its number. */
    private boolean awaitsNumber;

    private int operations;

    /**
     * Creates an idle caller.
     *
     * @param world the caller's environment
     * @param client its process
     * @param number the number that identifies the caller
     * @param dice its own random number generator
     */
    public Caller(CallerEnvironment world, CallerProcess client, int number, SeededRandom dice) {
        this.world = world;
        this.client = client;
        this.number = number;
        this.dice = dice;
        lock = world.locks().get(0);
    }

    /**
     * Enables this caller to occasionally request a second lock while it holds one.
     *
     * @return the caller that requests the second lock
     */
    public Caller nests() {
        Caller second = new Caller(world, client, number, dice.split());
        inner = second;
        return second;
    }

    /**
     * Returns the number that identifies this caller.
     *
     * @return its number
     */
    public int number() {
        return number;
    }

    /**
     * Returns the process of this caller.
     *
     * @return the client
     */
    public CallerProcess client() {
        return client;
    }

    /**
     * Returns the state of this caller.
     *
     * @return its state
     */
    public State state() {
        return state;
    }

    /**
     * Returns the time at which this caller entered its current state.
     *
     * @return the true time
     */
    public long since() {
        return since;
    }

    LockSpec lock() {
        return lock;
    }

    Demand demand() {
        return demand;
    }

    List<Holding> holdings() {
        return holdings;
    }

    /**
     * Returns whether the given claim is this caller's current claim.
     *
     * @param id the claim
     * @return true if it is the current claim; false once the caller has been notified of its end
     */
    public boolean has(ClaimId id) {
        return state != State.IDLE && id.equals(claim);
    }

    ClaimId claim() {
        return Objects.requireNonNull(claim);
    }

    ClientSession lease() {
        return Objects.requireNonNull(lease);
    }

    SimHold hold() {
        return Objects.requireNonNull(hold);
    }

    @Nullable
    Caller inner() {
        return kept == null ? inner : null; // a client keeps no lock for a caller that relies on the deadlock search
    }

    void become(State next) {
        state = next;
        since = world.timeline().now();
        turn++;
    }

    /** Plans something that is passed over if the state changes before. */
    void later(long delay, Runnable act) {
        long planned = turn;
        client.host().after(delay, () -> {
            if (turn == planned) {
                act.run();
            }
        });
    }

    /** Schedules this caller's next action. */
    public void live() {
        become(State.IDLE);
        claim = null;
        kept = null;
        acquire = null;
        hold = null;
        lease = null;
        together = List.of();
        Runnable waiting = whenIdle;
        whenIdle = null;
        if (waiting != null) {
            waiting.run();
        } else {
            later(world.habits().think(dice), this::begin);
        }
    }

    /** Wants one lock, once. */
    void once(LockSpec wanted, Runnable then) {
        ClientSession session = client.session();
        if (session == null) {
            then.run();
            return;
        }
        whenIdle = then;
        want(session, wanted);
    }

    private void begin() {
        if (world.isDraining() || operations >= world.habits().pace().operations()) {
            return;
        }
        operations++;
        ClientSession session = client.session();
        if (session == null) {
            later(world.habits().think(dice), this::begin);
            return;
        }
        LockSpec wanted = dice.pick(world.locks());
        if (dice.chance(world.habits().breaks())) {
            ClaimId id = new ClaimId(session.id(), session.nextClaim());
            client.want(wanted.name(), new LockOperation.BreakHolds(id, "somebody", "chance", 0), this);
            later(world.habits().think(dice), this::begin);
            return;
        }
        want(session, wanted);
    }

    private void want(ClientSession session, LockSpec wanted) {
        lock = wanted;
        demand = lock.demand(dice);
        if (lock.hasModes() && dice.chance(world.habits().together())) {
            together = world.locks().stream()
                    .filter(other -> !other.equals(lock) && other.hasModes())
                    .map(LockSpec::name)
                    .toList();
        }
        lease = session;
        ClaimId id = new ClaimId(session.id(), session.nextClaim());
        claim = id;
        become(State.WAITING);
        LockOperation.WaitMode waitMode = world.habits().waitMode(dice);
        awaitsNumber = waitMode == LockOperation.WaitMode.TICKET && together.isEmpty();
        boolean waits = waitMode != LockOperation.WaitMode.TRY;
        boolean limited = waits && dice.chance(world.habits().impatient());
        if (limited) {
            later(world.habits().patience(dice), this::withdraw);
        }
        boolean mayKeep = demand.isExclusive() && together.isEmpty() && whenIdle == null && !awaitsNumber;
        kept = mayKeep && SimKeptLock.isChosen(id) ? new SimKeptLock(this) : null;
        boolean retries = kept == null && whenIdle == null && world.habits().retries();
        acquire = retries ? new SimAcquire(this, waitMode, limited) : null;
        ask(origin(), acquire == null ? waitMode : acquire.beginClaim());
    }

    private ClaimOrigin origin() {
        return new ClaimOrigin("", "", world.has(PlantedBug.DEADLOCK_UNNOTICED) ? "" : "caller-" + number);
    }

    /** Sends the next claim of an acquire, in the current session. */
    void resend(SimAcquire current) {
        ClientSession session = client.session();
        if (session == null) {
            current.onSessionMissing();
            over();
            return;
        }
        lease = session;
        claim = new ClaimId(session.id(), session.nextClaim());
        LockOperation.WaitMode waitMode = current.beginClaim();
        awaitsNumber &= waitMode == LockOperation.WaitMode.TICKET;
        ask(origin(), waitMode);
    }

    private void ask(ClaimOrigin origin, LockOperation.WaitMode waitMode) {
        Claim asked = new Claim(claim(), demand, kept == null ? origin : origin.kept(claim()), "", together);
        client.want(lock.name(), new LockOperation.Acquire(asked, waitMode), this);
    }

    /** Releases a kept grant whose tokens are spent, and tries for the next. */
    void replaceGrant() {
        ClaimId spent = claim();
        claim = new ClaimId(lease().id(), lease().nextClaim());
        hold().release();
        hold = null;
        become(State.WAITING);
        client.inOneStep(() -> {
            client.want(lock.name(), new LockOperation.Release(spent, 0), this);
            ask(ClaimOrigin.NONE, LockOperation.WaitMode.TRY);
        });
    }

    /** Gives up, also while all is well; one whose time is up still takes what it was granted before. */
    private void withdraw() {
        boolean timeIsUp = dice.chance(500);
        if (acquire != null && !acquire.stopWaiting(timeIsUp)) {
            over();
            return;
        }
        if (!timeIsUp) {
            become(State.LEAVING);
        }
        client.want(lock.name(), new LockOperation.Withdraw(claim(), timeIsUp), this);
    }

    /** Withdraws a claim that the backend has not decided within the request timeout. */
    void abandon() {
        become(State.LEAVING);
        LockName name = lock.name();
        client.want(name, new LockOperation.Withdraw(claim()), this);
        if (world.has(PlantedBug.TIMEOUT_INHERITED)) {
            client.callers().stream()
                    .filter(next ->
                            next.state == State.WAITING && next.lock.name().equals(name))
                    .findFirst()
                    .ifPresent(next -> client.want(name, new LockOperation.Withdraw(next.claim(), true), next));
        }
    }

    private void numbered(long number) {
        if (awaitsNumber && number != 0) {
            awaitsNumber = false;
            world.numbered(lock.name(), claim(), number);
        }
    }

    /**
     * Handles an update about a claim.
     *
     * @param update the update
     * @return true if no further updates about that claim will follow
     */
    public boolean hear(ClaimUpdate update) {
        if (claim == null || !claim.equals(update.id())) {
            return !(update instanceof ClaimUpdate.Queued
                    || update instanceof ClaimUpdate.Contended
                    || update instanceof ClaimUpdate.Granted);
        }
        if (acquire != null) {
            acquire.onUpdate(update);
        }
        switch (update) {
            case ClaimUpdate.Queued queued -> numbered(queued.number());
            case ClaimUpdate.Granted granted -> {
                numbered(granted.number());
                granted(granted.grant().token());
                return state == State.IDLE;
            }
            case ClaimUpdate.Converted converted ->
                work.converted(
                        converted.grant().claim().demand(), converted.grant().token());
            case ClaimUpdate.Refused _, ClaimUpdate.Failed _ -> {
                work.convertsNoMore();
                return hold == null && endWith(update);
            }
            case ClaimUpdate.Busy _ -> {
                if (state == State.WAITING) {
                    world.busy(lock.name(), claim, since);
                }
                return endWith(update);
            }
            case ClaimUpdate.Contended _ when kept != null -> kept.recalled();
            case ClaimUpdate.Contended _, ClaimUpdate.Done _ -> {}
            case ClaimUpdate.Released _, ClaimUpdate.Withdrawn _, ClaimUpdate.Settled _, ClaimUpdate.Lost _ -> {
                return endWith(update);
            }
        }
        return false;
    }

    private boolean endWith(ClaimUpdate update) {
        if (hold != null) {
            hold.onEnd(update);
        }
        over();
        return true;
    }

    private void granted(long token) {
        if (state == State.LEAVING) {
            return;
        }
        if (state != State.WAITING) {
            throw new Violation(
                    CheckedProperty.GRANTED_ONCE,
                    "A caller received a grant that it was not waiting for. claim=" + claim + " state=" + state);
        }
        SimHold granted =
                new SimHold(this, world.has(PlantedBug.HAND_OVER_WITHOUT_TOKEN) ? token - token % 1024 : token);
        if (!granted.isValid()) {
            over();
            return;
        }
        become(State.HOLDING);
        hold = granted;
        Holding holding = new Holding(lock.name(), claim(), demand, granted.token(), granted);
        holdings.add(holding);
        world.granted(holding, client);
        for (LockName other : together) {
            Holding beside = new Holding(other, claim(), demand, granted.token(), granted);
            holdings.add(beside);
            world.holds().begins(beside);
        }
        if (kept == null && world.limitsHolds()) {
            granted.limit();
        }
        if (kept == null || !kept.granted(token)) {
            work.begin(world.habits().works(dice));
        }
    }

    /** Has the lock under the claim of another caller of the process; only as a planted bug. */
    void takeOver(Caller from) {
        long token = from.holdings.get(0).token() + 1;
        ClaimId own = from.claim();
        ClientSession session = from.lease();
        from.hold().release();
        from.over();
        client.want(lock.name(), new LockOperation.Withdraw(claim()), this);
        become(State.HOLDING);
        claim = own;
        acquire = null;
        lease = session;
        hold = new SimHold(this, token);
        Holding holding = new Holding(lock.name(), own, demand, token, hold);
        holdings.add(holding);
        world.handedOn(holding, client);
        client.hears(own, this);
        work.begin(1);
    }

    /** Has another mode; a weaker one from the moment at which it was asked for. */
    void becomes(Demand next, long token) {
        Holding before = holdings.remove(0);
        world.holds().ended(before);
        demand = next;
        hold().changeMode(next, token);
        Holding holding = new Holding(lock.name(), claim(), next, hold().token(), hold());
        holdings.add(0, holding);
        world.holds().begins(holding);
    }

    void release() {
        hold().release();
        become(State.LEAVING);
        boolean lingers = world.hasTime() && dice.chance(50);
        long linger = lingers ? dice.between(1, 50_000) : 0;
        client.want(lock.name(), new LockOperation.Release(claim(), linger), this);
    }

    /**
     * Handles the loss of a session and all its claims.
     *
     * @param lost the session
     */
    public void sessionLost(ClientSession lost) {
        if (lost == lease && state == State.HOLDING) {
            hold().onSessionLost();
            over();
        }
    }

    void endHolding() {
        holdings.forEach(world.holds()::ended);
        holdings.clear();
    }

    private void over() {
        if (hold != null && hold.isValid()) {
            throw new Violation(CheckedProperty.LOSS_IS_TOLD, "A hold is valid after the end of its claim. " + this);
        }
        endHolding();
        if (acquire == null || !acquire.continues()) {
            live();
        }
    }

    /** Reports a violation if this caller's hold has ended and the caller has not been notified. */
    public void inspect() {
        if (hold != null && hold.missedLoss() && !client.host().isFrozen()) {
            throw new Violation(
                    CheckedProperty.LOSS_IS_TOLD, "A hold ended, but its holder was not notified. claim=" + claim);
        }
    }

    /**
     * Reports a violation if this caller has waited longer than the bound.
     *
     * @param bound the maximum wait
     * @param from the earliest time from which the wait is counted
     */
    public void checkProgress(long bound, long from) {
        boolean waits = state == State.WAITING || state == State.LEAVING;
        if (waits && world.timeline().now() > bound + Math.max(from, since)) {
            throw new Violation(
                    CheckedProperty.LIVENESS, "A caller received no response, although no fault is active. " + this);
        }
    }

    @Override
    public String toString() {
        return "caller=" + number + " process=" + client.number() + " state=" + state + " claim=" + claim + " lock="
                + lock.name() + " together=" + together + " since=" + since;
    }
}
