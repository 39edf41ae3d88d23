package io.locker.spring.hold;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.LockMode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Lets the calls that share one hold use it in the order of their arrival, and together only if their modes allow. */
public final class Turns {
    /** The turns that have not ended; those that have begun come first. */
    @GuardedBy("this")
    private final Set<Turn> queue = new LinkedHashSet<>();

    /** One call's use of the hold. */
    public final class Turn {
        private final LockMode mode;
        private final CompletableFuture<Boolean> begun = new CompletableFuture<>();

        private Turn(LockMode mode) {
            this.mode = mode;
        }

        public CompletableFuture<Boolean> begun() {
            return begun;
        }

        /** Ends the turn, or leaves the queue. */
        public void end() {
            synchronized (Turns.this) {
                queue.remove(this);
            }
            advance();
        }
    }

    public Turn join(LockMode mode) {
        Turn turn = new Turn(mode);
        synchronized (this) {
            queue.add(turn);
        }
        advance();
        return turn;
    }

    private void advance() {
        due().forEach(turn -> turn.begun.complete(true));
    }

    private synchronized List<Turn> due() {
        Set<LockMode> ahead = EnumSet.noneOf(LockMode.class);
        List<Turn> due = new ArrayList<>();
        for (Turn turn : queue) {
            if (ahead.stream().anyMatch(turn.mode::conflictsWith)) {
                break;
            }
            ahead.add(turn.mode);
            due.add(turn);
        }
        return due;
    }
}
