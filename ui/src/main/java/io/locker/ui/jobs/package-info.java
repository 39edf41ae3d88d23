/** What {@code locker run} stores in locks: the runs of a job, and the run that encloses another. */
@NullMarked
package io.locker.ui.jobs;

import org.jspecify.annotations.NullMarked;
