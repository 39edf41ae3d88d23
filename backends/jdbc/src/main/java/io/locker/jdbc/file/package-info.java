/**
 * Locks kept in an SQLite database on this machine.
 *
 * <h2>The directory</h2>
 *
 * <p>In the address {@code file:}, the home directory is that of the user's account, or {@code $HOME} if the account
 * has none. In a path, write {@code %} as {@code %25}, and {@code ?} as {@code %3F}.
 *
 * <p>Locker creates a missing directory with mode 700. It creates its files with mode 600, or with 660 if the
 * directory's group may write to the directory. If Locker runs as root, each file or directory that it creates gets the
 * owner and the group of the directory that contains it. A user with only read access can inspect locks, but only while
 * a process with write access has the files open.
 *
 * <p>The database is {@code locker.db}, with SQLite's {@code -wal} and {@code -shm} files while it is in use. The file
 * {@code locker.sessions} is always empty, but do not delete it: clients lock parts of it to show that they are alive.
 *
 * <p>You can read the tables with {@code sqlite3 -readonly locker.db}. A held lock takes a few hundred bytes, and each
 * waiter about a hundred more. The file shrinks again by itself.
 *
 * <h2>The native library</h2>
 *
 * <p>At its start, Locker unpacks SQLite's native library below {@code java.io.tmpdir}. If that directory forbids
 * executables, it uses {@code $XDG_CACHE_HOME} or {@code ~/.cache}. To start faster, unpack the library from the
 * {@code sqlite-jdbc} jar yourself, and set {@code -Dorg.sqlite.lib.path=DIRECTORY}.
 *
 * <p>The JDK prints a warning about the native library, unless you pass {@code --enable-native-access=ALL-UNNAMED}.
 *
 * <h2>Errors</h2>
 *
 * <p>A full disk, a missing permission or a damaged file causes a {@code BackendUnavailableException}. Calls work again
 * once the cause is gone. A disk error during a commit causes an {@code OutcomeUnknownException}.
 *
 * <p>If {@code Locker.close()} times out before it has released all locks, {@code locker ls} may still show them as
 * held. Other clients can acquire them nevertheless.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.jdbc.file;

import org.jspecify.annotations.NullMarked;
