package io.locker.internal.hosts;

import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;

/**
 * A limit on the connections of a server, a database or an account.
 *
 * @param used the connections that count towards it, including the one that asked
 * @param limit the number beyond which the server refuses logins
 */
public record ConnectionLimit(String setting, long used, long limit) {
    private static final int FULL_PERCENT = 90;

    /** About what one busy client opens. */
    private static final int PER_CLIENT = 5;

    /** Records a finding if the limit is nearly reached, or has no room for a busy client. */
    public void examine(Checkup checkup) {
        long others = used - 1;
        if (used * 100 >= limit * FULL_PERCENT || limit - others < PER_CLIENT) {
            checkup.finding(
                    Check.CAPACITY,
                    "Few connections are left, so the server may refuse further clients. setting=" + setting + " used="
                            + used + " limit=" + limit,
                    Guarantee.PROGRESS,
                    "Raise the limit, or close other connections. Allow about " + PER_CLIENT + " for each client.");
        }
    }

    /** Describes the limit for a sound result, in fields that begin with a space. */
    public String fields() {
        return " connections=" + used + " " + setting + "=" + limit;
    }
}
