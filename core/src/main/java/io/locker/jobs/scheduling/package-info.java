/** Connects a job to the scheduler of a framework, and offers each tick until its fate is known. Not public API. */
@NullMarked
package io.locker.jobs.scheduling;

import org.jspecify.annotations.NullMarked;
