/**
 * The lock state machine: how a lock behaves, written once as plain Java without clock, thread, randomness or I/O.
 *
 * <p>{@link io.locker.statemachine.LockState} is one lock. A client of a store reads it from the lock's document,
 * applies an operation, and writes it back unless another client has written it first.
 * {@link io.locker.statemachine.LockTable} is many locks with the sessions that own claims; it applies commands in the
 * order of a log. Equal input gives equal state on every machine.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.statemachine;

import org.jspecify.annotations.NullMarked;
