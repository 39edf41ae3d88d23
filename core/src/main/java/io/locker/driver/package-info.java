/** Runs the protocols and the sessions of a client on threads, against a store, a log or a service. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.driver;

import org.jspecify.annotations.NullMarked;
