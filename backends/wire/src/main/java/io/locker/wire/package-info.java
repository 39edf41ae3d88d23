/**
 * Converts between the wire protocol ({@link io.locker.wire.proto.Proto}) and the types of the lock state machine.
 * Every kind of call, reply, event and failure survives a round trip unchanged.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.wire;

import org.jspecify.annotations.NullMarked;
