package io.locker.testkit.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a part of the contract, or one of its tests, that can reveal a defect in the backend itself. Such tests cover
 * grants, expired sessions, other processes and many concurrent clients, and also run on each
 * {@link RunsReducedContract}.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag(RunsOnEveryBackend.TAG)
public @interface RunsOnEveryBackend {

    /** The JUnit tag of these tests. */
    String TAG = "every-backend";
}
