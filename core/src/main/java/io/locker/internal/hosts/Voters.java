package io.locker.internal.hosts;

import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import java.util.List;

/**
 * What {@code locker doctor} saw of a store that needs a majority. The store survives the loss of a member only if the
 * others can still confirm a write, and a client can still reach one of them.
 *
 * @param count the number of members that vote, including those that are down
 * @param down the members that did not answer; the caller must have observed that all others did
 * @param notConfirming the voters that run but cannot confirm a write in time, each with the reason
 * @param addressed the number of different running members to which the address itself leads; members that a client
 *     discovers do not count, because a client that starts after the loss cannot discover them; or {@link #BY_SRV}
 */
public record Voters(int count, List<String> down, List<String> notConfirming, int addressed) {
    /** Stands for the addressed members if SRV records list them, which only the store's driver reads. */
    public static final int BY_SRV = -1;

    /** Records whether the store survives the loss of any one member. */
    public void examine(Checkup checkup) {
        if (!down.isEmpty() || count <= 2) {
            checkup.majority(count, down);
            return;
        }
        int tolerated = count - notConfirming.size() - (count / 2 + 1);
        String fields = " members=" + count + " failuresTolerated=" + Math.max(0, tolerated)
                + (notConfirming.isEmpty() ? "" : " notConfirming=" + notConfirming);
        if (tolerated < 1) {
            checkup.finding(
                    Check.REPLICATION,
                    "Some voters cannot confirm a write, so the store has no member to spare." + fields,
                    Guarantee.PROGRESS,
                    "Repair these voters, or replace them with members that store each write at once.");
            return;
        }
        String answered = count + " of " + count + " voters answered";
        if (addressed == BY_SRV) {
            checkup.sound(Check.REPLICATION, answered + "; the address's SRV records were not examined." + fields);
            return;
        }
        String named = addressed >= count ? "all" : Integer.toString(addressed);
        checkup.sound(Check.REPLICATION, answered + ", and the address names " + named + "." + fields);
        if (addressed < 2) {
            checkup.leaveOpen(
                    Question.MEMBER_LOSS,
                    "The address was not seen to lead to a second member. Unless its host is a load balancer, a new"
                            + " client cannot connect while that member is down; list all members. members=" + count);
        }
    }
}
