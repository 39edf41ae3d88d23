/** Tests with any input. */
@NullMarked
package io.locker.jobs.history;

import org.jspecify.annotations.NullMarked;
