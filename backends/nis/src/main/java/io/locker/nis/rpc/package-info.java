/**
 * The parts of XDR, ONC RPC, rpcbind and the NIS protocols that Locker needs.
 *
 * <p>This is our own code, because only a few calls are needed, and oncrpc4j is under the LGPL.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.nis.rpc;

import org.jspecify.annotations.NullMarked;
