package io.locker.cli.process;

import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command on etcd: only the address is another. */
@Tag("slow")
final class EtcdCommandTest extends ServerBackendCommandTest {
    private final String address = TestServers.shared(EtcdLaunchConfig.PLAIN).url() + "/" + UUID.randomUUID();

    @Override
    String at() {
        return address;
    }

    @Test
    void oncePerWorksWithoutAClockInTheBackend() {
        assertRunsOncePerPeriod();
    }

    @Test
    void itsLibrariesAreLoadedOnlyWhenTheyAreNeeded() throws IOException {
        assertLoadedOnlyHere("io.grpc.");
    }
}
