package io.locker.internal.holding;

/** A log in memory, or the sessions of a store in memory, which the store's wrappers pass on. */
public interface InMemory {

    /** Returns an id that no other backend has, in this process or another. */
    String id();
}
