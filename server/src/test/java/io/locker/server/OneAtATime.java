package io.locker.server;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks a resource-intensive test class, such as one that runs nodes in separate processes. Only one such class runs at
 * a time, alongside the classes that mostly wait.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ResourceLock("much of the machine")
public @interface OneAtATime {}
