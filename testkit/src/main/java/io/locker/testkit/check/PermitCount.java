package io.locker.testkit.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Checks that the permits held on a semaphore never exceed its limit. */
public final class PermitCount {

    private PermitCount() {}

    /**
     * Checks the holders' own records against the limit. The interval that a holder records lies within its actual
     * hold, so any excess found is real.
     *
     * @param holds all holds of one semaphore
     * @param limit the total number of permits
     * @return the violations; empty if there are none
     */
    public static List<String> check(List<ObservedHold> holds, int limit) {
        List<ObservedHold> byGrant = new ArrayList<>(holds);
        byGrant.sort(Comparator.comparingLong(hold -> hold.times().granted()));
        List<String> violations = new ArrayList<>();
        List<ObservedHold> standing = new ArrayList<>();
        for (ObservedHold hold : byGrant) {
            standing.removeIf(other -> other.times().released() <= hold.times().granted());
            standing.add(hold);
            int out = standing.stream().mapToInt(ObservedHold::permits).sum();
            if (out > limit) {
                violations.add("The number of permits held exceeded the limit. out=" + out + " limit=" + limit
                        + " last=[" + hold.encode() + "]");
            }
        }
        return violations;
    }
}
