/** Reads the members of groups from NIS or LDAP in the background. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.groups;

import org.jspecify.annotations.NullMarked;
