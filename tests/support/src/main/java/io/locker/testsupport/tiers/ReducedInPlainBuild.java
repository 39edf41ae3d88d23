package io.locker.testsupport.tiers;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.RunsOnEveryBackend;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a {@link LockContract} that CI runs whole. The plain build runs only its {@link RunsOnEveryBackend} tests, and
 * those that start processes, which no backend in memory can run.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface ReducedInPlainBuild {}
