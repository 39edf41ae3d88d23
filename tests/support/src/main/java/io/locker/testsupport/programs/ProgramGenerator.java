package io.locker.testsupport.programs;

import io.locker.api.LockMode;
import io.locker.testsupport.programs.Program.Script;
import io.locker.testsupport.programs.Step.Extra;
import io.locker.testsupport.programs.Step.Kind;
import io.locker.testsupport.programs.Step.Wait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Generates a program that cannot deadlock by the textbook: a thread waits without a limit only for a name above all
 * that it holds, and upgrades only its highest hold.
 *
 * <p>A name is a digit, which gives the order, and a word for its use: {@code lock}, {@code semaphore}, {@code merge}
 * or {@code flight}. The name of a merge point also serves as an ordinary lock. Each name is followed by its
 * {@linkplain Step#row rows}, which only large multi-locks take.
 *
 * <p>A program has up to three clients with a few threads each. It uses a random part of the features, such as nested
 * locks, upgrades, semaphores, multi-locks, merging, timeouts and cancellation. Most multi-locks have a few names. Now
 * and then one has 65 or 300, so that it needs several batches. The added names are called <i>rows</i>. A backend whose
 * tests must save writes gets none of them.
 */
final class ProgramGenerator {
    private static final int MAX_CLIENTS = 3;
    private static final int MAX_THREADS = 3;
    private static final int MAX_NAMES = 5;

    /** One name more than the usual batch of a store, and several batches. */
    private static final List<Integer> LARGE_SIZES = List.of(65, 300);

    private static final List<Kind> JUC_KINDS = List.of(Kind.JUC_VIEW, Kind.REENTRANT, Kind.READ_WRITE);

    private final SplittableRandom random;
    private final Repertoire repertoire;
    private final Set<Feature> features = EnumSet.noneOf(Feature.class);
    private final List<String> names = new ArrayList<>();
    private final Set<String> multiLockNames = new HashSet<>();

    private ProgramGenerator(long seed, Repertoire repertoire) {
        random = new SplittableRandom(seed);
        this.repertoire = repertoire;
    }

    static Program generate(long seed, Repertoire repertoire) {
        ProgramGenerator generator = new ProgramGenerator(seed, repertoire);
        generator.chooseFeatures();
        generator.chooseNames();
        return new Program(seed, generator.features, generator.scripts());
    }

    private void chooseFeatures() {
        for (Feature feature : Feature.values()) {
            if (random.nextInt(3) < (feature == Feature.NEST ? 2 : 1)) {
                features.add(feature);
            }
        }
        if (features.contains(Feature.CONVERT)) {
            features.add(Feature.UPDATE);
        }
        features.retainAll(repertoire.features());
        if (features.contains(Feature.ACTOR) || !features.contains(Feature.NEST)) {
            features.remove(Feature.BACKWARD); // it closes real cycles, which Locker reports to an actor
        }
        if (features.contains(Feature.POLL)) {
            features.remove(Feature.REPEAT); // a caller that polls has no place in the queue, and may starve
        }
    }

    private void chooseNames() {
        boolean hasMultiLocks = features.contains(Feature.ALL);
        int count = 1 + random.nextInt(MAX_NAMES) + (hasMultiLocks ? 2 : 0);
        for (int i = 0; i < count; i++) {
            String name = i + use();
            names.add(name);
            if (hasMultiLocks && isLock(name)) {
                multiLockNames.add(name);
            }
        }
    }

    private String use() {
        if (may(Feature.SEMAPHORE, 3)) {
            return "semaphore";
        }
        if (may(Feature.MERGE, 2)) {
            return "merge";
        }
        return may(Feature.FLIGHT, 3) ? "flight" : "lock";
    }

    private List<Script> scripts() {
        List<Script> scripts = new ArrayList<>();
        int clients = 1 + random.nextInt(MAX_CLIENTS);
        for (int client = 0; client < clients; client++) {
            int threads = (clients == 1 ? 2 : 1) + random.nextInt(MAX_THREADS);
            for (int thread = 0; thread < threads; thread++) {
                scripts.add(script(client));
            }
        }
        return scripts;
    }

    private Script script(int client) {
        List<Chain> chains = new ArrayList<>();
        String favourite = names.get(client % names.size());
        if (features.contains(Feature.KEPT) && isLock(favourite)) {
            chains.add(Chain.of(Step.of(Kind.BURST, favourite)));
        }
        for (int i = 0; i < repertoire.chains(); i++) {
            chains.add(chain());
        }
        return new Script(client, chains);
    }

    private Chain chain() {
        Step first = step(pick(names));
        if (!features.contains(Feature.NEST)) {
            return Chain.of(first);
        }
        List<Step> steps = new ArrayList<>(List.of(first));
        for (String name : names) {
            boolean isAbove = name.compareTo(steps.get(steps.size() - 1).lastName()) > 0;
            if (isAbove && random.nextBoolean()) {
                steps.add(step(name));
            }
        }
        String any = pick(names);
        boolean isHeld = steps.stream().anyMatch(step -> step.names().contains(any));
        if (may(Feature.BACKWARD, 4) && isLock(any) && !isHeld) {
            Wait limited = random.nextBoolean() ? Wait.TRY : Wait.TIMEOUT;
            steps.add(new Step(Kind.LOCK, List.of(any), mode(Kind.LOCK), 0, limited, micros(), Set.of()));
        }
        return new Chain(steps);
    }

    private Step step(String name) {
        Kind kind = kind(name);
        List<String> taken = new ArrayList<>(List.of(name));
        for (String other : names) {
            if (kind == Kind.ALL
                    && other.compareTo(name) > 0
                    && multiLockNames.contains(other)
                    && random.nextBoolean()) {
                taken.add(other);
            }
        }
        if (kind == Kind.ALL && may(Feature.LARGE_ALL, 8)) {
            addRows(taken, pick(LARGE_SIZES));
        }
        LockMode mode = mode(kind);
        Wait waiting = waiting(kind);
        int permits = kind == Kind.SEMAPHORE ? 1 + random.nextInt(Step.PERMITS) : 0;
        Set<Extra> extras = kind.delegates() ? Set.of() : extras(kind, mode, waiting);
        return new Step(kind, taken, mode, permits, waiting, micros(), extras);
    }

    /** Spreads the rows over all later names, so that a busy name may lie in any batch. */
    private void addRows(List<String> taken, int size) {
        List<String> later = names.subList(names.indexOf(taken.get(0)), names.size());
        for (int i = 0; taken.size() < size; i++) {
            taken.add(Step.row(later.get(i % later.size()), i / later.size()));
        }
        Collections.sort(taken);
    }

    private Kind kind(String name) {
        if (!isLock(name)) {
            return name.endsWith("semaphore") ? Kind.SEMAPHORE : Kind.FLIGHT;
        }
        if (name.endsWith("merge") && random.nextInt(4) > 0) {
            return Kind.MERGE;
        }
        if (multiLockNames.contains(name) && random.nextBoolean()) {
            return Kind.ALL;
        }
        return may(Feature.JUC, 2) ? pick(JUC_KINDS) : Kind.LOCK;
    }

    private LockMode mode(Kind kind) {
        boolean hasAllModes = kind == Kind.LOCK || kind == Kind.JUC_VIEW;
        if ((hasAllModes || kind == Kind.READ_WRITE) && may(Feature.SHARED, 3)) {
            return LockMode.SHARED;
        }
        return hasAllModes && may(Feature.UPDATE, 3) ? LockMode.UPDATE : LockMode.EXCLUSIVE;
    }

    private Wait waiting(Kind kind) {
        boolean hasFuture = kind.returnsHold() || kind.delegates() || kind == Kind.ALL;
        if (!kind.delegates() && may(Feature.TRY, 6)) {
            return Wait.TRY;
        } else if (may(Feature.TIMEOUT, 4)) {
            return Wait.TIMEOUT;
        } else if (may(Feature.INTERRUPT, 4)) {
            return Wait.INTERRUPT;
        } else if (kind.returnsHold() && may(Feature.POLL, 6)) {
            return Wait.POLL;
        } else if (kind == Kind.LOCK && may(Feature.TICKET, 3)) {
            return may(Feature.CANCEL, 2) ? Wait.TICKET_CANCEL : Wait.TICKET;
        } else if (hasFuture && may(Feature.CANCEL, 4)) {
            return Wait.ASYNC_CANCEL;
        }
        return hasFuture && may(Feature.ASYNC, 3) ? Wait.ASYNC : Wait.BLOCK;
    }

    private Set<Extra> extras(Kind kind, LockMode mode, Wait waiting) {
        Set<Extra> extras = EnumSet.noneOf(Extra.class);
        for (Extra extra : Extra.values()) {
            boolean isChosen = switch (extra) {
                case CONVERT ->
                    (kind == Kind.LOCK || kind == Kind.READ_WRITE)
                            && mode != LockMode.SHARED
                            && may(Feature.CONVERT, 2);
                case REENTER -> kind.isJuc() && random.nextBoolean();
                case AT_LEAST -> waiting != Wait.TRY && may(Feature.AT_LEAST, 5);
                case OTHER_LEASE -> may(Feature.LEASES, 3);
                case RELEASE_OUTER -> may(Feature.HAND_OVER_HAND, 2);
                case RELEASE_ASYNC -> !kind.isJuc() && may(Feature.RELEASE_ASYNC, 2);
                case RELEASE_INTERRUPTED -> may(Feature.INTERRUPT, 6);
            };
            if (isChosen) {
                extras.add(extra);
            }
        }
        return extras;
    }

    /** Returns up to 33 ms, with each order of magnitude about equally likely. */
    private int micros() {
        return random.nextInt(1 << (6 + random.nextInt(10)));
    }

    private boolean may(Feature feature, int oneIn) {
        return features.contains(feature) && random.nextInt(oneIn) == 0;
    }

    private <T> T pick(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    private static boolean isLock(String name) {
        return name.endsWith("lock") || name.endsWith("merge");
    }
}
