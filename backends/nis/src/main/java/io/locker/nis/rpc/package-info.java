/** The parts of XDR, ONC RPC, rpcbind and the NIS protocols that Locker needs. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.nis.rpc;

import org.jspecify.annotations.NullMarked;
