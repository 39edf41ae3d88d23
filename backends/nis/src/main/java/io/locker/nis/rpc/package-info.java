/** The parts of XDR, ONC RPC, rpcbind and the NIS protocols that Locker needs. Internal: not part of Locker's API. */
@NullMarked
package io.locker.nis.rpc;

import org.jspecify.annotations.NullMarked;
