package io.locker.houserules.canary.red;

import io.locker.houserules.canary.statemachine.StateMachine;

/** Is one public type too many, and sees the machine. */
public final class Three {

    StateMachine machine() {
        return new StateMachine();
    }
}
