/** The contract that asks whether anybody gets the lock. */
@NullMarked
package io.locker.testsupport.progress;

import org.jspecify.annotations.NullMarked;
