/**
 * The server for every language: HTTP/1.1 with JSON, and server-sent events. It keeps no state beyond the engine's, so
 * each request may use a different connection or node.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.http;

import org.jspecify.annotations.NullMarked;
