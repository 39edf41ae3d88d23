/** Micrometer metrics and traces of a client's locks. */
@NullMarked
package io.locker.micrometer;

import org.jspecify.annotations.NullMarked;
