/** What is known about an annotated method before its first call. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.method;

import org.jspecify.annotations.NullMarked;
