/** Locks kept in an SQLite database on this machine. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.jdbc.file;

import org.jspecify.annotations.NullMarked;
