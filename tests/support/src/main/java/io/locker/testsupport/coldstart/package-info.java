/** The contract of clients that start with little processor time. */
@NullMarked
package io.locker.testsupport.coldstart;

import org.jspecify.annotations.NullMarked;
