package io.locker.tableclient;

import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.LockName;
import io.locker.internal.failure.FallenTokens;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The highest revision that this client has seen. A later grant at or below it shows that the backend lost data. */
final class RevisionWatermark {
    /**
     * How far above the highest known revision to raise the counter, because other clients may have received grants
     * that this one never saw.
     */
    private static final long MARGIN = 1_000_000;

    private long highest;
    private @Nullable String warning;

    long highest() {
        return highest;
    }

    void observe(long revision) {
        highest = Math.max(highest, revision);
    }

    /** Returns the command that raises a table's token counter if it has fallen; otherwise an empty list. */
    List<Command> repair(LockTable table) {
        if (table.grants() >= highest) {
            return List.of();
        }
        warning = "The log has lost entries, so this client is raising the token counter. revision=" + table.grants()
                + " seen=" + highest;
        return List.of(new Command.RaiseTokens(Math.min(highest + MARGIN, LockTable.MAX_TOKEN_COUNTER)));
    }

    /** Returns the exception for a grant whose token is too low, and records a warning. */
    BackendUnavailableException reject(LockName name, long revision) {
        String message = "The backend's tokens have decreased, so the grant was rejected; see \"After a loss of data\""
                + " on the backend's page. name=" + name.value() + " revision=" + revision + " seen=" + highest;
        warning = message;
        return FallenTokens.error(message, highest * FencingToken.STEP);
    }

    /** Returns and clears the latest warning for the operator; null if there is none. */
    @Nullable
    String takeWarning() {
        String taken = warning;
        warning = null;
        return taken;
    }
}
