/**
 * Connects a job to the scheduler of a framework, and offers each tick until its fate is known.
 *
 * <p>A job's records are attached values of locks, which {@code jobs.history} reads and writes. This is one tick:
 *
 * <ol>
 *   <li>{@code ScheduleAnnouncer} lists the coming ticks when the instance starts, and checks the list every minute.
 *   <li>{@code ScheduledJob.offerTick} turns the scheduler's call into an <i>offer</i>.
 *   <li>{@code RunAttempt.claim} checks that the tick is due, takes the job's lock, and marks the tick as started.
 *   <li>If that fails, {@code OfferLifecycle.found} decides whether to try again or to skip the tick.
 *   <li>{@code RunOffer.attemptInBackground} tries again on a thread of the client, and hands the run to the scheduler.
 *   <li>{@code ScheduledRun.end} records the end of the work, and releases the lock.
 *   <li>{@code AnnouncedSchedule.settle} decides for every reader and writer whether the tick ran, was skipped or was
 *       missed.
 * </ol>
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.jobs.scheduling;

import org.jspecify.annotations.NullMarked;
