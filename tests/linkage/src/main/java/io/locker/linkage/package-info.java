/** Checks that Locker links with other versions of its libraries, and without the optional ones. */
@NullMarked
package io.locker.linkage;

import org.jspecify.annotations.NullMarked;
