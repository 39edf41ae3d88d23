/** The scenarios that the annotations of each framework must pass. */
@NullMarked
package io.locker.testsupport.annotations;

import org.jspecify.annotations.NullMarked;
