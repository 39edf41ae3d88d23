package io.locker.testsupport;

import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.RunsOnEveryBackend;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a {@link LockContract} whose subject shares all its code with another one, and differs only in its server or
 * set-up. It runs only the {@link RunsOnEveryBackend} tests, even in the full tier.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface ContractVariant {}
