/**
 * Gives a database one set of locks for each prefix, although PostgreSQL and MySQL can hold two kinds of store.
 *
 * <p>The Javadoc of {@code io.locker.jdbc.portable} has the rules.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.jdbc.choice;

import org.jspecify.annotations.NullMarked;
