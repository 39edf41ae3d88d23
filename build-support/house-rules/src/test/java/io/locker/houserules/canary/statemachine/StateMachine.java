package io.locker.houserules.canary.statemachine;

/** What a backend may not look at. */
public final class StateMachine {}
