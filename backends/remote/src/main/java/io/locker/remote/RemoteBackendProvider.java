package io.locker.remote;

import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.Checkup;
import java.util.Set;

/**
 * The provider of backends that use Locker's own lock server.
 *
 * <p>{@code locker://one,two:7420} names any nodes of one cluster, in any order; the default port is 7420. Each node
 * directs the client to the leader. {@code lockers:} uses TLS. Parameters: {@code token} or {@code tokenFile}, the
 * client's access token; {@code ca}, a PEM file of the certificates to trust; {@code cert} and {@code key}, PEM files
 * of the client's own certificate.
 *
 * <p>If you redeploy an application without restarting the JVM, the old application's classes can stay in memory. To
 * free that memory, configure your application server to renew its worker threads after each redeploy, or restart the
 * JVM.
 *
 * <p>A client moves to another node if its node has been silent for half of the request timeout or half of the client's
 * shortest lease, whichever is less. Each further node that does not respond adds 0.4 s.
 */
public final class RemoteBackendProvider implements BackendProvider {

    static final Set<String> SCHEMES = Set.of("locker", "lockers");

    @Override
    public Set<String> schemes() {
        return SCHEMES;
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        RemoteExaminer.examine(request, checkup);
    }

    @Override
    public Backend open(OpenRequest request) {
        RemoteAddress address = RemoteAddress.of(request.uri());
        Backend backend = RemoteServiceConnector.open(address, request.requestTimeout(), request.time());
        // With access control, only an administrator may ask, and each refusal would go into the audit log.
        if (address.security() == null
                && request.uri().parameters().keySet().stream().noneMatch(name -> name.startsWith("token"))) {
            RemoteExaminer.clusters(address, request.requestTimeout()).warnInBackground();
        }
        return backend;
    }
}
