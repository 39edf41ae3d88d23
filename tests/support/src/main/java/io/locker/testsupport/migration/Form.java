package io.locker.testsupport.migration;

import java.util.Set;

/**
 * An idiom as it is written for one library.
 *
 * @param rival who competes for the lock
 * @param code the idiom
 * @param traits what a test has to wait for, so that no outcome depends on the machine's speed
 */
public record Form(Rival rival, Code code, Set<Trait> traits) {

    /** Code that works under a lock. */
    public interface Code {
        /** Returns whether the work ran. */
        boolean run(Call call) throws Exception;
    }

    /** What a form does in its own time. */
    public enum Trait {
        /** Waits for a busy lock without a limit. */
        WAITS,
        /** Loses the lock when the lease has passed. */
        EXPIRES
    }

    /** Creates a form. */
    public static Form of(Rival rival, Code code, Trait... traits) {
        return new Form(rival, code, Set.of(traits));
    }
}
