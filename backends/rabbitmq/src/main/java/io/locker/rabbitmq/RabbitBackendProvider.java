package io.locker.rabbitmq;

import io.locker.internal.credentials.PasswordSource;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.Checkup;
import java.util.Set;

/**
 * The provider of {@code rabbitmq:} and, with TLS, {@code rabbitmqs:} backends. An example address is
 * {@code rabbitmq://user:password@host:5672/vhost?stream=locker}.
 */
public final class RabbitBackendProvider implements BackendProvider {

    @Override
    public Set<String> schemes() {
        return Set.of("rabbitmq", "rabbitmqs");
    }

    @Override
    public boolean acceptsPasswordSupplier() {
        return true;
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        RabbitExaminer.examine(request, checkup);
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
        return RabbitBackend.open(
                RabbitAddress.of(request.uri(), PasswordSource.of(request)),
                request.requestTimeout(),
                request.time(),
                mayCreate);
    }
}
