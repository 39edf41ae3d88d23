/** Tests with any input. */
@NullMarked
package io.locker.jobs;

import org.jspecify.annotations.NullMarked;
