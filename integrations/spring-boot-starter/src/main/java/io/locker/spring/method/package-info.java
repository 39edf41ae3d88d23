/** What is known about an annotated method before its first call. Not public API. */
@NullMarked
package io.locker.spring.method;

import org.jspecify.annotations.NullMarked;
