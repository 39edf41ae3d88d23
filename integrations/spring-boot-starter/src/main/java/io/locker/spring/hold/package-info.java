/** The holds of annotated methods, as threads acquire and share them. Not public API. */
@NullMarked
package io.locker.spring.hold;

import org.jspecify.annotations.NullMarked;
