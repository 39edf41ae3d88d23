/** Reads the members of groups from NIS or LDAP in the background. */
@NullMarked
package io.locker.server.groups;

import org.jspecify.annotations.NullMarked;
