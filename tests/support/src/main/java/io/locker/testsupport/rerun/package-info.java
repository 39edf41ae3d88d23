/** Decides which failed tests the build may rerun. */
@NullMarked
package io.locker.testsupport.rerun;

import org.jspecify.annotations.NullMarked;
