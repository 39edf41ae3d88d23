/** Reads certificates and keys, builds TLS contexts, and reports when certificates expire. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.tls;

import org.jspecify.annotations.NullMarked;
