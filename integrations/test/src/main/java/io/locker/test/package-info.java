/** An in-memory Locker with injectable failures, for the tests of applications. */
@NullMarked
package io.locker.test;

import org.jspecify.annotations.NullMarked;
