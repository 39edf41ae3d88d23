package io.locker.schedules;

import io.locker.testsupport.races.Interleaver;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.pastalab.fray.core.ThreadContext;
import org.pastalab.fray.core.randomness.ControlledRandom;
import org.pastalab.fray.core.randomness.Randomness;
import org.pastalab.fray.core.scheduler.Scheduler;

/**
 * Runs the thread with the highest priority, and sometimes gives it the lowest when it reaches a call site in Locker.
 * The thread then stands still in the middle of its operation, while the others get as far as they can.
 *
 * <p>Each choice is a hash of the seed, the thread and the site. It does not depend on the steps inside the JDK, whose
 * number varies with the garbage collector and with earlier runs.
 */
final class PriorityScheduler extends Scheduler implements Interleaver {
    /** A thread is demoted at one in so many new sites. Long operations need the large values. */
    private static final int[] SITES_PER_DEMOTION = {8, 30, 100, 400};

    /** A thread that takes so many steps in a row may be spinning until another one acts. */
    private static final int MAX_STREAK = 5_000;

    private static final int MAX_STEPS = 1_000_000;
    private static final StackWalker STACK = StackWalker.getInstance();

    private final long seed;
    private final Map<Integer, Long> demoted = new HashMap<>();
    private final Map<Long, Integer> visits = new HashMap<>();
    private @Nullable ThreadContext running;
    private boolean racing;
    private long lastSite;
    private int streak;
    private long steps;

    PriorityScheduler(long seed) {
        super(new ControlledRandom(new ArrayList<>(), new ArrayList<>(), new Random(seed)));
        this.seed = seed;
    }

    /** These ticks advance the clock by half a minute, which ends every back-off and poll. */
    @Override
    public int maxTicks() {
        return 40;
    }

    @Override
    public void setRacing(boolean racing) {
        this.racing = racing;
    }

    @Override
    public ThreadContext scheduleNextOperation(List<ThreadContext> ready, Collection<ThreadContext> all) {
        if (++steps == MAX_STEPS) {
            throw new AssertionError("The threads keep running without finishing. steps=" + steps);
        }
        if (running != null && running.getThread() == Thread.currentThread() && ready.contains(running)) {
            if (++streak > MAX_STREAK) {
                demote(running);
            } else if (!racing || ready.size() == 1 || !visitSite(running)) {
                return running;
            }
        }
        ThreadContext next = Collections.max(ready, Comparator.comparingLong(this::priority));
        streak = next == running ? streak : 0;
        running = next;
        return next;
    }

    /** Returns whether the running thread has reached another site, where it may have been demoted. */
    private boolean visitSite(ThreadContext thread) {
        long site = hash(thread.getIndex(), callSite());
        if (site == lastSite) {
            return false;
        }
        lastSite = site;
        long visit = visits.merge(site, 1, Integer::sum);
        int odds = SITES_PER_DEMOTION[(int) (hash(thread.getIndex(), 1) % SITES_PER_DEMOTION.length)];
        if (hash(site, visit) % (odds * visit) == 0) {
            demote(thread);
        }
        return true;
    }

    /** Includes the caller's caller, because a helper such as the clock serves many places. */
    private static long callSite() {
        return STACK.walk(frames -> frames.filter(frame -> isUnderTest(frame.getClassName()))
                .limit(2)
                .mapToLong(frame -> 31L * frame.getClassName().hashCode() + frame.getByteCodeIndex())
                .reduce(0, (inner, outer) -> 1_000_003 * inner + outer));
    }

    private static boolean isUnderTest(String type) {
        return type.startsWith("io.locker.") && !type.startsWith("io.locker.schedules.");
    }

    private void demote(ThreadContext thread) {
        demoted.put(thread.getIndex(), -steps);
    }

    private long priority(ThreadContext thread) {
        return demoted.getOrDefault(thread.getIndex(), hash(thread.getIndex(), 0));
    }

    private long hash(long first, long second) {
        return mix(mix(mix(seed) + first) + second);
    }

    private static long mix(long value) {
        return new SplittableRandom(value).nextLong() >>> 1;
    }

    @Override
    public Scheduler nextIteration(Randomness unused) {
        return this;
    }
}
