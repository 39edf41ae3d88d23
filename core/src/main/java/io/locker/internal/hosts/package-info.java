/** Chooses among the hosts of an address, and examines them. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.hosts;

import org.jspecify.annotations.NullMarked;
