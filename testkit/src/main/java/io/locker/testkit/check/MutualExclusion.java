package io.locker.testkit.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Checks that holds which exclude each other did not overlap. */
public final class MutualExclusion {

    private MutualExclusion() {}

    /**
     * Checks that the fenced resource accepted no older token after a newer one, and no token from two different
     * holders. A holder that disappears without leaving is not a violation, unless it is accepted again after a newer
     * holder.
     *
     * @param accesses all accesses to the resource of one exclusive lock
     * @return the violations; empty if there are none
     */
    public static List<String> atResource(List<ResourceAccess> accesses) {
        List<ResourceAccess> inOrder = new ArrayList<>(accesses);
        inOrder.sort(Comparator.comparingLong(ResourceAccess::sequence));
        List<String> violations = new ArrayList<>();
        ResourceAccess newest = null;
        for (ResourceAccess access : inOrder) {
            if (!access.accepted()) {
                continue;
            }
            if (newest != null && access.token() < newest.token()) {
                violations.add("An older token was accepted after a newer one. " + both(newest, access));
            } else if (newest != null
                    && access.token() == newest.token()
                    && !access.who().equals(newest.who())) {
                violations.add("Two holders presented the same token. " + both(newest, access));
            } else {
                newest = access;
            }
        }
        return violations;
    }

    /**
     * Checks that no holder accessed the resource while another was using it, in the order that the resource recorded.
     * This check is stricter than {@link #atResource}; use it only for runs in which no holder is killed or paused
     * beyond its lease.
     *
     * @param accesses all accesses to the resource of one exclusive lock
     * @return the violations; empty if there are none
     */
    public static List<String> withoutOverlap(List<ResourceAccess> accesses) {
        List<ResourceAccess> inOrder = new ArrayList<>(accesses);
        inOrder.sort(Comparator.comparingLong(ResourceAccess::sequence));
        List<String> violations = new ArrayList<>();
        ResourceAccess inside = null;
        for (ResourceAccess access : inOrder) {
            if (!access.accepted()) {
                violations.add("A holder presented a stale token. access=" + access.encode());
            } else if (inside != null && access.token() != inside.token()) {
                violations.add(
                        "A holder accessed the resource while another holder was using it. " + both(inside, access));
            }
            inside = access.kind() == ResourceAccess.Kind.LEAVE ? null : access;
        }
        return violations;
    }

    /**
     * Checks the holders' own records for holds in conflicting modes that overlapped in time. The interval that a
     * holder records lies within its actual hold, so any overlap found is real.
     *
     * @param holds all holds of one lock
     * @return the violations; empty if there are none
     */
    public static List<String> inTime(List<ObservedHold> holds) {
        List<ObservedHold> byGrant = new ArrayList<>(holds);
        byGrant.sort(Comparator.comparingLong(hold -> hold.times().granted()));
        List<String> violations = new ArrayList<>();
        List<ObservedHold> standing = new ArrayList<>();
        for (ObservedHold hold : byGrant) {
            standing.removeIf(other -> other.times().released() <= hold.times().granted());
            for (ObservedHold other : standing) {
                if (other.mode().conflictsWith(hold.mode())) {
                    violations.add("Two holds that exclude each other overlapped in time. first=[" + other.encode()
                            + "] second=[" + hold.encode() + "]");
                }
            }
            standing.add(hold);
        }
        return violations;
    }

    private static String both(ResourceAccess before, ResourceAccess after) {
        return "before=[" + before.encode() + "] after=[" + after.encode() + "]";
    }
}
