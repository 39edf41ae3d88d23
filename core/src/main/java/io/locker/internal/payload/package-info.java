/** Describes the payloads and results that merged work passes to the protocols. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.payload;

import org.jspecify.annotations.NullMarked;
