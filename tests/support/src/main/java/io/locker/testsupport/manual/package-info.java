/** Keeps the manual's tables equal to what the code declares. */
@NullMarked
package io.locker.testsupport.manual;

import org.jspecify.annotations.NullMarked;
