package io.locker.zookeeper;

import io.locker.internal.credentials.PasswordSource;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.Checkup;
import java.util.Set;

/**
 * The provider of backends that keep locks in ZooKeeper.
 *
 * <p>{@code zookeeper://user:password@one,two,three:2181/root} names the servers of an ensemble, and the znode under
 * which the locks are stored ({@code /locker} by default). User and password are those of the {@code digest} scheme.
 * {@code zookeepers://} is the same with TLS.
 *
 * <p>Parameters: {@code passwordFile}, a file with the password; {@code sasl}, the section of the JAAS configuration to
 * log in with; {@code acl}, {@code creator} or {@code open}; {@code sessionTimeout}, a duration or a number of
 * milliseconds; {@code ca}, a PEM file of the certificates to trust; {@code cert} and {@code key}, PEM files with the
 * client's certificate and key, or {@code keyStore}, a single file with both.
 *
 * <p>A connecting client tries the servers in turn, and can lose 2 s or more on each that does not answer. The default
 * request timeout of 5 s is long enough if one server out of three is silent, or two out of five. With seven servers,
 * set the request timeout to 8 s, so that a client can connect while three are silent.
 *
 * <p>The names of all locks that are in use at one time must together fit into 64 MiB.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class ZooKeeperBackendProvider implements BackendProvider {

    /** Creates the provider; called by the service loader. */
    public ZooKeeperBackendProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of("zookeeper", "zookeepers");
    }

    @Override
    public boolean acceptsPasswordSupplier() {
        return true;
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        ZooKeeperExaminer.examine(request, checkup);
    }

    @Override
    public Backend open(OpenRequest request) {
        return open(request, true);
    }

    @Override
    public Backend openExisting(OpenRequest request) {
        return open(request, false);
    }

    private static Backend open(OpenRequest request, boolean mayCreate) {
        return ZooKeeperBackend.open(
                ZooKeeperAddress.of(request.uri(), PasswordSource.of(request)),
                request.requestTimeout(),
                request.time(),
                mayCreate);
    }
}
