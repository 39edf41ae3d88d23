package io.locker.testsupport;

import io.locker.api.LockException;
import org.assertj.core.api.Condition;

/** Conditions for assertions about exceptions. */
public final class Failures {
    /** Matches an exception that a program recognizes as a refused login. */
    public static final Condition<Throwable> REFUSED_LOGIN = new Condition<>(
            failure -> failure instanceof LockException known && known.isLoginRefused(), "a refused login");

    private Failures() {}
}
