/** Describes the payloads and results that merged work passes to the protocols. Not public API. */
@NullMarked
package io.locker.internal.payload;

import org.jspecify.annotations.NullMarked;
