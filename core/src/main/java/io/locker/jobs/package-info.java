/** Jobs: decides whether a run is due, and records the runs. The library, the command and the page share this code. */
@NullMarked
package io.locker.jobs;

import org.jspecify.annotations.NullMarked;
