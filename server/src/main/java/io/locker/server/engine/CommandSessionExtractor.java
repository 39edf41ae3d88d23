package io.locker.server.engine;

import io.locker.statemachine.Command;
import org.jspecify.annotations.Nullable;

/** Finds the session that a command keeps alive. */
final class CommandSessionExtractor {
    private CommandSessionExtractor() {}

    /** Returns the session for which a command counts as a heartbeat, or null if there is none. */
    static @Nullable String session(Command command) {
        if (command instanceof Command.ClientCommand requested) {
            return requested.request().session();
        }
        if (command instanceof Command.Heartbeat beat) {
            return beat.session();
        }
        if (command instanceof Command.OpenSession open) {
            return open.session();
        }
        return command instanceof Command.CloseSession close ? close.session() : null;
    }
}
