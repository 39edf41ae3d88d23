package io.locker.spring;

/**
 * When a Spring MVC handler takes its lock. <i>Binding</i> is what Spring does to call the handler: it runs
 * {@code @ModelAttribute} methods, and resolves, converts and validates the arguments. If the lock precedes the
 * binding, and the binding changes its name, the request fails with an {@link IllegalStateException}.
 */
public enum LockTiming {
    /**
     * Before binding, unless that plainly cannot load data. Where a step that might load has to precede the lock,
     * Locker warns once.
     */
    AUTO,

    /**
     * Before binding. Only the arguments in the lock's name are resolved earlier, ahead of all other steps. The
     * application does not start if the name needs the binding, or if the handler is {@code @Async} or reactive.
     */
    BEFORE_BINDING,

    /** After binding, and without a warning. Locker does not touch the request. */
    AFTER_BINDING
}
