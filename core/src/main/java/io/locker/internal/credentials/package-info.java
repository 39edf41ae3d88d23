/** Finds the user and the password for a login, and limits refused logins. Not public API. */
@NullMarked
package io.locker.internal.credentials;

import org.jspecify.annotations.NullMarked;
