package io.locker.cli.process;

import io.locker.spi.BackendUri;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.UUID;
import org.junit.jupiter.api.Tag;

/** The command on a Kubernetes API server, with the Role that Locker ships. */
@Tag("slow")
final class KubernetesCommandTest extends VersionedStoreCommandTest {
    private final String address =
            TestServers.shared(KubernetesLaunchConfig.PLAIN).url() + "&prefix=" + UUID.randomUUID();

    @Override
    String at() {
        return address;
    }

    @Override
    String secret() {
        try {
            return Files.readString(BackendUri.parse(address).file("tokenFile").orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
