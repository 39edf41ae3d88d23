/** Describes a backend whose tables, topics or files its owner has to create or upgrade. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.setup;

import org.jspecify.annotations.NullMarked;
