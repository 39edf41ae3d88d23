/** Reads certificates and keys, builds TLS contexts, and reports when certificates expire. Not public API. */
@NullMarked
package io.locker.internal.tls;

import org.jspecify.annotations.NullMarked;
