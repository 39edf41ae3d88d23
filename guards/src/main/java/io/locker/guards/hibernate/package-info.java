/** What the starter and the module for Quarkus share about Hibernate. Not for applications. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.guards.hibernate;

import org.jspecify.annotations.NullMarked;
