/** Chooses among the hosts of an address, and examines them. Not public API. */
@NullMarked
package io.locker.internal.hosts;

import org.jspecify.annotations.NullMarked;
