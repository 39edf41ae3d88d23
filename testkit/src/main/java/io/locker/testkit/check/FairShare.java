package io.locker.testkit.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks that no contending caller is starved. */
public final class FairShare {

    private FairShare() {}

    /**
     * Checks that each caller received at least the given fraction of an equal share of the holds.
     *
     * @param holds all holds of one lock
     * @param who all contending callers, including those that never held the lock, named as in
     *     {@link ObservedHold#who()}
     * @param leastPart the minimum fraction, greater than 0 and at most 1
     * @return the violations; empty if there are none
     */
    public static List<String> check(List<ObservedHold> holds, List<String> who, double leastPart) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        who.forEach(name -> counts.put(name, 0));
        holds.forEach(hold -> counts.merge(hold.who(), 1, Integer::sum));
        double even = (double) holds.size() / counts.size();
        List<String> violations = new ArrayList<>();
        counts.forEach((name, count) -> {
            if (count < even * leastPart) {
                violations.add(
                        "A caller received too small a share of the holds. who=" + name + " holds=" + count + " even="
                                + even
                                + " leastPart=" + leastPart);
            }
        });
        return violations;
    }
}
