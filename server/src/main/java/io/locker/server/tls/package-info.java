/** Keys, certificates and other files that may be replaced while the server runs, and the rules for listening. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.tls;

import org.jspecify.annotations.NullMarked;
