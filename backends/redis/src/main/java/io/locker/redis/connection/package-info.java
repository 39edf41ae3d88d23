/**
 * Connects and logs in to one server, and lets many threads share the connection.
 *
 * <p>Neither Lettuce nor Jedis 8 meets all needs of this client:
 *
 * <ul>
 *   <li>A lone caller involves no other thread. With Lettuce, every request passes through Netty's thread.
 *   <li>The application's libraries do not matter. Frameworks choose versions of Netty that a given Lettuce cannot use.
 *       The application may have another major version of Jedis, and Spring Boot configures any client that it finds.
 *   <li>An interrupt harms no other caller. With Jedis, an interrupt of a virtual thread closes its socket.
 *   <li>A hanging write times out. With Jedis, a socket's timeout covers only reads.
 *   <li>The client knows whether a request was sent. Lettuce tells that only if its encoder is overridden. Jedis's
 *       {@code sendCommand} throws the same exception whether it failed to connect, to buffer or to write.
 *   <li>Callers share a connection, so that their script calls can be batched. A connection of Jedis serves one thread
 *       at a time.
 * </ul>
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.redis.connection;

import org.jspecify.annotations.NullMarked;
