package io.locker.server.engine;

import io.locker.statemachine.Command;
import org.jspecify.annotations.Nullable;

/** Finds the session that a command keeps alive. */
final class CommandSessionExtractor {
    private CommandSessionExtractor() {}

    /** Returns the session for which a command counts as a heartbeat, or null if there is none. */
    static @Nullable String session(Command command) {
        return switch (command) {
            case Command.ClientCommand requested -> requested.request().session();
            case Command.Heartbeat beat -> beat.session();
            case Command.OpenSession open -> open.session();
            case Command.CloseSession close -> close.session();
            case Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _,
                    Command.BreakHolds _ -> null;
        };
    }
}
