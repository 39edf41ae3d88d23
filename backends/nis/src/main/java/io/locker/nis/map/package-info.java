/**
 * The read-only NIS map {@code locks.byname}, and its server.
 *
 * <p>The map has a key for each lock that is held or awaited: the lock's name. The value is one line, which names up to
 * three holders and is cut at 1,024 bytes:
 *
 * <pre>{@code
 * name=NAME holder=HOLDER purpose=PURPOSE held=TIME token=TOKEN waiters=COUNT
 * }</pre>
 *
 * <p>{@code ypmatch} needs {@code ypbind}, and a line such as {@code domain locker server 127.0.0.1} in
 * {@code yp.conf}.
 *
 * <p>{@code ypcat} fails if the whole map exceeds 1 MiB, or if the backend fails.
 *
 * <p>The server accepts 32 connections at a time, and closes a connection that is idle for 30 s.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.nis.map;

import org.jspecify.annotations.NullMarked;
