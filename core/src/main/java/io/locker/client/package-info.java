/** The locks that a program gets from a client, and how it acquires them. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.client;

import org.jspecify.annotations.NullMarked;
