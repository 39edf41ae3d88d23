/** A versioned store in memory. */
@NullMarked
package io.locker.testsupport.versioned;

import org.jspecify.annotations.NullMarked;
