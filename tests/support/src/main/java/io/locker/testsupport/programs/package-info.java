/** Generates programs that cannot deadlock by the textbook, and checks that a backend lets each of them finish. */
@NullMarked
package io.locker.testsupport.programs;

import org.jspecify.annotations.NullMarked;
