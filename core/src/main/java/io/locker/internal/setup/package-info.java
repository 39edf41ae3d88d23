/** Describes a backend whose tables, topics or files its owner has to create or upgrade. Not public API. */
@NullMarked
package io.locker.internal.setup;

import org.jspecify.annotations.NullMarked;
