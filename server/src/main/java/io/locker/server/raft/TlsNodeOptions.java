package io.locker.server.raft;

import com.alipay.sofa.jraft.option.NodeOptions;
import io.locker.server.tls.ReloadingTls;
import java.util.Optional;

/** SOFAJRaft's options for one node, extended with the TLS settings for its peer connections. */
final class TlsNodeOptions extends NodeOptions {
    private final Optional<ReloadingTls> tls;

    TlsNodeOptions(Optional<ReloadingTls> tls) {
        this.tls = tls;
    }

    Optional<ReloadingTls> tls() {
        return tls;
    }
}
