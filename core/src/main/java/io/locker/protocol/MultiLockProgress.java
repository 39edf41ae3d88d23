package io.locker.protocol;

/**
 * The rule by which a multi-lock takes its sorted names, as a state machine without threads, clocks or I/O.
 *
 * <p><b>A multi-lock may try many names at once, but it waits only for the smallest name that it lacks, and holds no
 * greater name while it waits.</b> So it cannot deadlock with another multi-lock, or with a caller that nests locks in
 * the order of their names. Between two steps, it holds exactly the first {@link #held} names.
 *
 * <p>It waits for the first name without trying the others, because callers with equal names would all try in vain. A
 * small one may {@linkplain #beginWithTries skip that step}. Then it tries all the rest. Once it has met a busy name,
 * it tries at most twice as many names as its last step has gained, so the tries that it gives back are linear in the
 * number of names.
 *
 * <p>Those small steps each take a round trip, during which other callers wait for the names that are held. So where
 * tries are cheap, it goes on trying all the rest until it has wasted four tries for each name.
 *
 * <p>This class is not thread-safe.
 *
 * <p>A multi-lock follows this rule on every backend. To grant all its locks in one step, a store would need a
 * transaction over several records, and a protocol to finish a dead client's work. A lock table can do it, but the
 * claim would have to queue at its free locks too, or callers of single locks could starve it. It would then deadlock
 * with callers that nest those locks.
 *
 * @see <a href="https://doi.org/10.1145/356586.356588">Coffman, Elphick and Shoshani, System Deadlocks, 1971</a>
 */
public final class MultiLockProgress {
    private static final int SPARE_TRIES_PER_NAME = 4;

    private final int names;
    private final int maxTries;
    private int held;
    private int window;
    private long spareTries;
    private boolean mustWait = true;

    /** Creates the progress of a multi-lock that holds nothing, and may try {@code maxTries} names in one step. */
    public MultiLockProgress(int names, int maxTries) {
        this.names = names;
        this.maxTries = maxTries;
        window = maxTries;
    }

    /** Creates the progress for a backend on which many tries cost little more than one, such as a lock table. */
    public static MultiLockProgress withCheapTries(int names, int maxTries) {
        MultiLockProgress progress = new MultiLockProgress(names, maxTries);
        progress.spareTries = (long) SPARE_TRIES_PER_NAME * names;
        return progress;
    }

    /** Lets the first step try all names, which saves a round trip if the first is free. */
    public void beginWithTries() {
        mustWait = false;
    }

    /** Returns how many names the multi-lock holds, which is also the index of the smallest name that it lacks. */
    public int held() {
        return held;
    }

    public boolean isComplete() {
        return held == names;
    }

    /**
     * Returns how many names the next step tries, from the smallest that is lacking; 0 if it waits for that name. A
     * single name is never tried, because a wait gets a free lock just as soon.
     */
    public int tries() {
        int tries = Math.min(window, names - held);
        return mustWait || tries < 2 ? 0 : tries;
    }

    /** Handles the grant of the name for which the multi-lock has waited. */
    public void onGranted() {
        held++;
        mustWait = false;
    }

    /**
     * Handles the results of the tries. The driver must give back the grants that follow the first refusal.
     *
     * @param granted how many names were granted before the first that was not
     */
    public void onTried(int granted) {
        onTried(tries(), granted);
    }

    /** Does the same for a driver that has tried fewer names than it might have. */
    public void onTried(int tried, int granted) {
        if (granted == tried) {
            held += granted;
            window = Math.min(maxTries, 2 * window);
        } else {
            spareTries -= tries() - granted;
            onLacking(held + granted);
        }
    }

    /** Handles a name that is busy, or whose hold was lost. The driver must give back all greater names. */
    public void onLacking(int index) {
        held = index;
        window = (int) Math.min(maxTries, Math.max(2, spareTries));
        mustWait = true;
    }
}
