package io.locker.server.process;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Demand;
import io.locker.statemachine.Reply;
import io.locker.statemachine.StateMachineLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Generates all commands of clients at their largest sizes. No request acknowledges a reply. */
final class LargeCommands {
    private static final StateMachineLimits.SizeLimits SIZES =
            StateMachineLimits.defaults().sizes();
    private static final long HOUR = Duration.ofHours(1).toNanos() / 1_000;
    private static final int RESULTS = 2;

    /** Characters of one byte and of two in the heap, which a snapshot writes as they are, or escapes. */
    private static final List<String> LETTERS = List.of("x", " ", "\u6f22", "\u2003");

    /** A kind of command. */
    enum Kind {
        OPEN,
        SMALL,
        LONG_NAME,
        READER,
        WORK,
        ATTACH,
        SETTLE,
        CONVERT,
        BREAK,
        LINGER,
        WITHDRAW,
        HEARTBEAT
    }

    private final Random random;
    private final Kind favourite;
    private final List<String> sessions = new ArrayList<>();
    private final List<Command.Acquire> holds = new ArrayList<>();
    private final List<Command.Acquire> work = new ArrayList<>();
    private long numbers;

    /** Creates a generator of which half of the commands are of one kind. */
    LargeCommands(long seed, Kind favourite) {
        random = new Random(seed);
        this.favourite = favourite;
    }

    List<String> sessions() {
        return sessions;
    }

    /** Learns which sessions and claims exist. */
    void replied(Command command, Reply reply) {
        if (command instanceof Command.OpenSession open) {
            sessions.add(open.session());
        } else if (command instanceof Command.Acquire acquire && reply instanceof Reply.Granted) {
            holds.add(acquire);
        } else if (command instanceof Command.Acquire acquire && acquire.claim().carriesWork()) {
            work.add(acquire);
        }
    }

    Command next() {
        return of(random.nextBoolean() ? favourite : any(List.of(Kind.values())));
    }

    Command of(Kind kind) {
        if (sessions.isEmpty() || kind == Kind.OPEN) {
            String id = ("s" + ++numbers + "x".repeat(ClaimId.MAX_SESSION)).substring(0, ClaimId.MAX_SESSION - 32);
            return new Command.OpenSession(id, text(SIZES.text()), HOUR);
        }
        ClaimId id = new ClaimId(any(sessions), ++numbers);
        return switch (kind) {
            case SMALL -> acquire(new LockName("s" + numbers), Claim.of(id, Demand.exclusive(), ClaimOrigin.NONE));
            case LONG_NAME -> acquire(newName(), Claim.of(id, Demand.exclusive(), origin()));
            case READER -> acquire(crowded("read"), Claim.of(id, Demand.of(LockMode.SHARED), origin()));
            case WORK ->
                acquire(crowded("work"), new Claim(id, Demand.exclusive(), origin(), text(SIZES.payload()), List.of()));
            case HEARTBEAT -> new Command.Heartbeat(id.session());
            default -> holds.isEmpty() ? of(Kind.WORK) : onHold(kind, any(holds));
        };
    }

    private Command onHold(Kind kind, Command.Acquire hold) {
        ClaimId id = hold.claim().id();
        return switch (kind) {
            case ATTACH -> new Command.Attach(request(id), id, text(SIZES.payload()), HOUR);
            case SETTLE -> settle();
            case CONVERT -> new Command.Convert(request(id), id, any(List.of(LockMode.values())), true);
            case BREAK -> new Command.BreakHolds(hold.lock(), text(SIZES.text()), text(SIZES.text()), 0);
            case LINGER -> new Command.Release(request(id), id, HOUR);
            default -> new Command.Withdraw(request(id), id);
        };
    }

    private Command settle() {
        Command.Acquire holder = holds.stream()
                .filter(hold -> hold.claim().carriesWork())
                .reduce((earlier, later) -> later)
                .orElse(holds.get(0));
        Map<ClaimId, String> results = new HashMap<>();
        for (int i = 0; i < RESULTS && !work.isEmpty(); i++) {
            results.put(any(work).claim().id(), text(SIZES.payload()));
        }
        return new Command.Settle(request(holder.claim().id()), holder.claim().id(), results);
    }

    private Command acquire(LockName name, Claim claim) {
        return new Command.Acquire(request(claim.id()), name, claim, true);
    }

    private Command.RequestId request(ClaimId claim) {
        return new Command.RequestId(claim.session(), ++numbers, 0);
    }

    private ClaimOrigin origin() {
        return new ClaimOrigin(text(SIZES.text()), text(SIZES.text()), text(SIZES.text()));
    }

    private LockName crowded(String kind) {
        return new LockName(kind + random.nextInt(2));
    }

    private LockName newName() {
        return new LockName(
                (++numbers + "\u0436".repeat(LockName.MAX_CHARACTERS)).substring(0, LockName.MAX_CHARACTERS));
    }

    /** Returns a text that differs from all others, so that no node can share it. */
    private String text(int length) {
        return (++numbers + any(LETTERS).repeat(length)).substring(0, length);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
