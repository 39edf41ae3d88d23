/** One run of a job: decides whether it is due, claims it, and records it. Not public API. */
@NullMarked
package io.locker.jobs;

import org.jspecify.annotations.NullMarked;
