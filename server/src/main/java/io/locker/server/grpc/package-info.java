/** The gRPC transport, which connects each client stream to a {@link io.locker.server.engine.ClientConnection}. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.grpc;

import org.jspecify.annotations.NullMarked;
