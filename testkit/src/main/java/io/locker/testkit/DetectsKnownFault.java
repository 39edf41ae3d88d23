package io.locker.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lists the known faults of lock systems that a test would detect. The ids are those of
 * {@code docs/contribute/track-record.md}, which a test compares with these annotations.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface DetectsKnownFault {

    /**
     * Returns the ids of the faults.
     *
     * @return one or more ids, such as {@code A10}
     */
    String[] value();
}
