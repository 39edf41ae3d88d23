/** A hold from its grant to its end: its deadline, its changes, its loss and its release. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.hold;

import org.jspecify.annotations.NullMarked;
