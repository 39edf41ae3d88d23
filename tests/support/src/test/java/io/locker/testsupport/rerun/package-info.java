/** Tests of the second runs. */
@NullMarked
package io.locker.testsupport.rerun;

import org.jspecify.annotations.NullMarked;
