package io.locker.internal.work;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A scene of nested work.
 *
 * @param kinds the work on each level, beginning with the outermost
 * @param victim the level whose hold ends
 * @param moment the level at whose start that happens, while the work goes on towards the innermost level
 * @param reactions what each body does when it is interrupted
 * @param blocksCallbacks whether a callback of the victim's client hangs all the time
 */
record WorkPlan(
        List<Kind> kinds,
        int victim,
        int moment,
        Ending ending,
        List<Reaction> reactions,
        boolean virtual,
        boolean blocksCallbacks) {

    /** Work with a thread of its own is always the outermost on that thread. */
    private static final List<Kind> INNER_KINDS = List.of(Kind.RUN, Kind.MULTI_LOCK, Kind.SEMAPHORE, Kind.JOB);

    enum Kind {
        RUN,
        MULTI_LOCK,
        SEMAPHORE,
        JOB,
        LEADER,
        SHARD,
        MERGE_WORKER
    }

    enum Ending {
        EXPIRY,
        BREAK,
        CLOSE,
        SHUTDOWN,
        MAX_HOLD,
        RESIGN,
        LEAVE
    }

    enum Reaction {
        THROW,
        RETURN,
        WRAP
    }

    static WorkPlan of(long seed) {
        Random random = new Random(new Random(seed).nextLong());
        int depth = 1 + random.nextInt(3);
        List<Kind> kinds = new ArrayList<>();
        List<Reaction> reactions = new ArrayList<>();
        for (int level = 0; level < depth; level++) {
            List<Kind> possible = level == 0 ? List.of(Kind.values()) : INNER_KINDS;
            kinds.add(possible.get(random.nextInt(possible.size())));
            reactions.add(Reaction.values()[random.nextInt(Reaction.values().length)]);
        }
        int victim = random.nextInt(depth);
        List<Ending> endings = new ArrayList<>(List.of(Ending.EXPIRY, Ending.BREAK, Ending.CLOSE));
        endings.addAll(
                switch (kinds.get(victim)) {
                    case RUN, MULTI_LOCK, SEMAPHORE, JOB -> List.of(Ending.SHUTDOWN, Ending.MAX_HOLD);
                    case LEADER -> List.of(Ending.SHUTDOWN, Ending.RESIGN, Ending.LEAVE);
                    case SHARD -> List.of(Ending.SHUTDOWN, Ending.LEAVE);
                    case MERGE_WORKER -> List.of();
                });
        return new WorkPlan(
                kinds,
                victim,
                victim + random.nextInt(depth - victim),
                endings.get(random.nextInt(endings.size())),
                reactions,
                random.nextBoolean(),
                random.nextBoolean());
    }

    boolean losesHold() {
        return ending != Ending.RESIGN && ending != Ending.LEAVE;
    }

    /** Returns whether the lock must stay taken for as long as the body runs. */
    boolean keepsLock() {
        return ending == Ending.CLOSE || !losesHold();
    }
}
