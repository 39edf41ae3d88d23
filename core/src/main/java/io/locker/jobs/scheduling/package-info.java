/** Connects a job to the scheduler of a framework, and offers each tick until its fate is known. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.jobs.scheduling;

import org.jspecify.annotations.NullMarked;
