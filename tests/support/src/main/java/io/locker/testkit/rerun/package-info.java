/** Decides which failed tests the build may rerun. */
@NullMarked
package io.locker.testkit.rerun;

import org.jspecify.annotations.NullMarked;
