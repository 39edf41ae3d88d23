/** The backend that connects to Locker's own lock server. */
@NullMarked
package io.locker.remote;

import org.jspecify.annotations.NullMarked;
