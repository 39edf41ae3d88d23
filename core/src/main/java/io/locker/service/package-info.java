/** The messages between a client and a lock service: calls, responses and events. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.service;

import org.jspecify.annotations.NullMarked;
