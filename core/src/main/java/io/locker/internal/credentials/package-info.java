/** Finds the user and the password for a login, and limits refused logins. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.credentials;

import org.jspecify.annotations.NullMarked;
