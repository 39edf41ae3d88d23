package io.locker.quarkus.base;

import io.locker.quarkus.Locked;

/** A superclass in another package than the beans that extend it. */
public class InheritedMethods {
    @Locked("a")
    void hidden() {}

    @Locked("a")
    protected void visible() {}
}
