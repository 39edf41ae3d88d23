/** The totals that the build ends with. */
@NullMarked
package io.locker.testkit.summary;

import org.jspecify.annotations.NullMarked;
