/** Tests of the wire format. */
@NullMarked
package io.locker.wire;

import org.jspecify.annotations.NullMarked;
