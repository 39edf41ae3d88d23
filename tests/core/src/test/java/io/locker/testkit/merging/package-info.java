/** Merge points and single flights of real clients on an in-memory store. */
@NullMarked
package io.locker.testkit.merging;

import org.jspecify.annotations.NullMarked;
