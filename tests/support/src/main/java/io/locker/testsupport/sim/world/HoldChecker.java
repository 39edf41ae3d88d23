package io.locker.testsupport.sim.world;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Demand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks the grants reported to callers: conflicting holds must never be valid at the same true time, and their tokens
 * must increase.
 */
public final class HoldChecker {
    /** The validity of a hold, according to its holder's clock. */
    public interface Validity {

        /**
         * Returns whether the holder would say now that its hold is valid.
         *
         * @return whether it would
         */
        boolean isValid();

        /**
         * Returns whether nothing has happened that no lease can survive, such as a store that forgot the session.
         *
         * @return whether the hold must keep its promise
         */
        boolean isJudged();
    }

    /**
     * A hold as seen by its holder.
     *
     * @param name the lock
     * @param claim the claim of the caller
     * @param demand the mode or permits that the hold has
     * @param token the fencing token of the hold
     * @param validity the validity of the hold
     */
    public record Holding(LockName name, ClaimId claim, Demand demand, long token, Validity validity) {}

    private static final class LockHolds {
        final List<Holding> open = new ArrayList<>();
        final Map<Long, Holding> firstWithToken = new TreeMap<>();
        long exclusive;
        long update;
        long shared;

        long greatestAgainst(Demand demand) {
            if (demand.mode() == LockMode.SHARED) {
                return exclusive;
            }
            long others = Math.max(exclusive, update);
            return demand.mode() == LockMode.EXCLUSIVE ? Math.max(others, shared) : others;
        }

        void add(Holding holding) {
            open.add(holding);
            firstWithToken.putIfAbsent(holding.token, holding);
            switch (holding.demand.mode()) {
                case EXCLUSIVE -> exclusive = Math.max(exclusive, holding.token);
                case UPDATE -> update = Math.max(update, holding.token);
                case SHARED -> shared = Math.max(shared, holding.token);
            }
        }
    }

    private final Map<LockName, LockHolds> books = new LinkedHashMap<>();
    private final Set<ClaimId> granted = new TreeSet<>();
    private final Set<Long> broken = new TreeSet<>();
    private long grants;

    /** Creates a checker with no holds. */
    public HoldChecker() {}

    /**
     * Records that a caller was notified of a grant for its claim.
     *
     * @param holding the hold
     */
    public void granted(Holding holding) {
        if (!granted.add(holding.claim)) {
            throw new Violation(
                    CheckedProperty.GRANTED_ONCE,
                    "A claim was granted twice. name=" + holding.name + " claim=" + holding.claim);
        }
        grants++;
        begins(holding);
    }

    /**
     * Records the start of a hold, after a grant or a change of mode.
     *
     * @param holding the hold
     */
    public void begins(Holding holding) {
        LockHolds book = books.computeIfAbsent(holding.name, name -> new LockHolds());
        checkUnique(book, holding);
        if (isJudged(holding)) {
            checkAlone(book, holding);
            checkOrder(book, holding);
        }
        book.add(holding);
    }

    /**
     * Checks a hold that was extended.
     *
     * @param holding the hold
     */
    public void continues(Holding holding) {
        LockHolds book = books.get(holding.name);
        if (book != null && isJudged(holding)) {
            checkAlone(book, holding);
        }
    }

    private static void checkUnique(LockHolds book, Holding holding) {
        Holding same = book.firstWithToken.get(holding.token);
        if (same != null && !same.claim.equals(holding.claim) && conflict(same.demand, holding.demand)) {
            throw new Violation(
                    CheckedProperty.TOKEN_ORDER,
                    "Two conflicting grants have the same token. one=" + same.claim + " other=" + holding.claim
                            + " token=" + holding.token);
        }
    }

    private void checkAlone(LockHolds book, Holding holding) {
        int permits = holding.demand.permits();
        for (Holding other : book.open) {
            if (other.claim.equals(holding.claim) || !isJudged(other)) {
                continue;
            }
            permits += other.demand.permits();
            if (conflict(other.demand, holding.demand)) {
                throw new Violation(
                        CheckedProperty.EXCLUSION,
                        "Two conflicting holds are valid at the same time. name=" + holding.name + " one="
                                + other.claim + " token=" + other.token + " other=" + holding.claim + " token="
                                + holding.token);
            }
        }
        if (permits > holding.demand.limit()) {
            throw new Violation(
                    CheckedProperty.EXCLUSION,
                    "The number of permits held exceeds the limit. name=" + holding.name + " permits=" + permits
                            + " limit="
                            + holding.demand.limit());
        }
    }

    private static void checkOrder(LockHolds book, Holding holding) {
        long greatest = book.greatestAgainst(holding.demand);
        Holding first = book.firstWithToken.get(holding.token);
        boolean kept = first != null && first.claim.equals(holding.claim);
        if (holding.token < greatest || (holding.token == greatest && !kept)) {
            throw new Violation(
                    CheckedProperty.TOKEN_ORDER,
                    "A grant's token is not greater than that of an earlier grant. name=" + holding.name + " claim="
                            + holding.claim + " token="
                            + holding.token + " greatest=" + greatest);
        }
    }

    private boolean isJudged(Holding holding) {
        return holding.validity.isJudged() && holding.validity.isValid() && !broken.contains(revision(holding.token));
    }

    private static long revision(long token) {
        return token / 1024;
    }

    private static boolean conflict(Demand one, Demand other) {
        return one.mode().conflictsWith(other.mode())
                || (one.limit() > 0 && one.permits() + other.permits() > one.limit());
    }

    /**
     * Records that a hold has ended, as seen by its holder.
     *
     * @param holding the hold
     */
    public void ended(Holding holding) {
        LockHolds book = books.get(holding.name);
        if (book != null) {
            book.open.remove(holding);
        }
    }

    /**
     * Records that an administrator broke a hold, so that its holder causes no violation before it is notified.
     *
     * @param token the token of the hold
     */
    public void broken(long token) {
        broken.add(revision(token));
    }

    /**
     * Returns the number of claims that were granted.
     *
     * @return the number
     */
    public long grants() {
        return grants;
    }
}
