/**
 * Connection handling that the SQL backends share.
 *
 * <p>On PostgreSQL and MySQL, the writes of concurrent threads share a commit. When a dead client's lease has run out,
 * the other clients clean up its session within about 10 s.
 *
 * <p>The Javadoc of {@code JdbcOptions} has the rules for an application's data source, and that of
 * {@code io.locker.jdbc.postgresql} says how a client reacts to failures.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.jdbc.connection;

import org.jspecify.annotations.NullMarked;
