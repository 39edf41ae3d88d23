package io.locker.kubernetes;

import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.Checkup;
import io.locker.versioned.VersionedBackend;
import java.util.Set;

/**
 * The provider of backends that keep locks in Kubernetes Leases.
 *
 * <p>{@code kubernetes:namespace} uses the pod's service account or a kubeconfig, which also supply the default
 * namespace. {@code kubernetes://host:6443/namespace} names the API server, and uses only the credentials in its
 * parameters.
 *
 * <p>Parameters: {@code prefix}, which separates sets of locks in one namespace; {@code kubeconfig} and
 * {@code context}; {@code tokenFile}; {@code ca}, {@code cert} and {@code key}, which name PEM files. A password
 * supplier supplies the bearer token.
 *
 * <p>With a pod's service account, the client connects directly. With a kubeconfig that has a {@code proxy-url}, it
 * always uses that proxy. Otherwise it tries the proxies of the process, and then a direct connection.
 */
public final class KubernetesBackendProvider implements BackendProvider {

    /** Creates the provider; called by the service loader. */
    public KubernetesBackendProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of("kubernetes");
    }

    @Override
    public boolean acceptsPasswordSupplier() {
        return true;
    }

    @Override
    public Backend open(OpenRequest request) {
        return VersionedBackend.open(LeaseStore.of(request), request);
    }

    @Override
    public Backend openExisting(OpenRequest request) {
        return VersionedBackend.openExisting(LeaseStore.of(request), request);
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        KubernetesExaminer.examine(request, checkup);
    }
}
