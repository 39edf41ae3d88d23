/** Tests of the server's gRPC endpoint. */
@NullMarked
package io.locker.server.grpc;

import org.jspecify.annotations.NullMarked;
