/** Tests of the shaded jar. */
@NullMarked
package io.locker.remote.shaded;

import org.jspecify.annotations.NullMarked;
