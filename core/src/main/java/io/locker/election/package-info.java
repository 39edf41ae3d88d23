/** Leader elections, built on locks. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.election;

import org.jspecify.annotations.NullMarked;
