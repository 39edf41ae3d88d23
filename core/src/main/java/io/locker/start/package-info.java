/** The first calls of a JVM: loads the client before their clocks start, and opens backends. Not public API. */
@NullMarked
package io.locker.start;

import org.jspecify.annotations.NullMarked;
