package io.locker.testsupport.health;

import io.locker.spi.Question;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a test of a {@link HealthContract} that examines a store both with and without a fault. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Plants {
    /**
     * Returns the questions whose answers the test's faults turn into findings.
     *
     * @return the questions
     */
    Question[] value();
}
