/** Small scenarios in which an operation of the real, threaded client races with something that ends it. */
@NullMarked
package io.locker.testsupport.races;

import org.jspecify.annotations.NullMarked;
