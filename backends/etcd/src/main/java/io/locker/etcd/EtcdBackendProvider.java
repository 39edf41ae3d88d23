package io.locker.etcd;

import io.locker.internal.credentials.PasswordSource;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.Checkup;
import java.util.Set;

/**
 * The provider of backends that keep locks in etcd.
 *
 * <p>{@code etcd://user:password@one,two,three:2379/prefix} names members of a cluster, and the prefix of all keys
 * ({@code /locker} by default). {@code etcds://} is the same with TLS.
 *
 * <p>Parameters: {@code passwordFile}, a file with the password; {@code ca}, a PEM file of the certificates to trust;
 * {@code cert} and {@code key}, the client's PEM files.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class EtcdBackendProvider implements BackendProvider {

    /** Creates the provider; called by the service loader. */
    public EtcdBackendProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of("etcd", "etcds");
    }

    @Override
    public boolean acceptsPasswordSupplier() {
        return true;
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        EtcdExaminer.examine(request, checkup);
    }

    @Override
    public Backend open(OpenRequest request) {
        EtcdAddress address = EtcdAddress.of(request.uri(), PasswordSource.of(request));
        Backend backend = EtcdBackend.open(address, request.requestTimeout(), request.time());
        if (address.login() == null) {
            EtcdExaminer.clusters(address, request).warnInBackground();
        }
        return backend;
    }
}
