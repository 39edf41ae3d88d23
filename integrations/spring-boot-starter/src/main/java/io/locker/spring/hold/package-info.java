/** The holds of annotated methods, as threads acquire and share them. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.hold;

import org.jspecify.annotations.NullMarked;
