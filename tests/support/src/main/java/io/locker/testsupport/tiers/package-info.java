/** Decides which tests of the lock contract each tier runs on each backend. */
@NullMarked
package io.locker.testsupport.tiers;

import org.jspecify.annotations.NullMarked;
