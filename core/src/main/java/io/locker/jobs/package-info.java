/** One run of a job: decides whether it is due, claims it, and records it. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.jobs;

import org.jspecify.annotations.NullMarked;
