/**
 * The records of a job: its runs, its started ticks and its announced schedule. The library, the command and the page
 * share this code.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.jobs.history;

import org.jspecify.annotations.NullMarked;
