/**
 * Checkers of histories: what holders saw and what a fenced resource saw, after the run.
 *
 * <p>Each checker returns the violations as sentences, or an empty list if the history is valid. All times come from
 * one monotonic clock shared by every process that wrote the history; on Linux, {@link java.lang.System#nanoTime()} is
 * such a clock for the whole machine.
 */
@NullMarked
package io.locker.testkit.check;

import org.jspecify.annotations.NullMarked;
