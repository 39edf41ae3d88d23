/** The first calls of a JVM: loads the client before their clocks start, and opens backends. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.start;

import org.jspecify.annotations.NullMarked;
