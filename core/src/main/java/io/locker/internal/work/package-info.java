/**
 * Runs a program's work under holds: stops it when one ends, and tells its caller what has happened.
 *
 * <p>{@link io.locker.internal.work.WorkRunner} has the rules. It hears of a loss through a
 * {@link io.locker.internal.work.LossWatch}, which is also all that work without a thread needs.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.work;

import org.jspecify.annotations.NullMarked;
