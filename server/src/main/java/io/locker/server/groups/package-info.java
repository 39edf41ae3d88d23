/**
 * Reads the members of groups from NIS or LDAP in the background.
 *
 * <p>The node does not use the operating system's groups, because Java cannot read them, and a container lacks them.
 * The JDK's JNDI suffices for the one LDAP search.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.groups;

import org.jspecify.annotations.NullMarked;
