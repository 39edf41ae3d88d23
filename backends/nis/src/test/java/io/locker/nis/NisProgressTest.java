package io.locker.nis;

import io.locker.testsupport.outage.ProxiedAddress;
import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.NisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class NisProgressTest extends NetworkProgressContract {
    private final Path secret;
    private final NisLaunchConfig master;

    NisProgressTest(@TempDir Path folder) throws IOException {
        secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef".repeat(2));
        master = NisLaunchConfig.master(NisAccounts.passwdLines(secret, 59_999, Instant.now()), List.of());
    }

    @Override
    protected ServerLaunchConfig server() {
        return master;
    }

    /** Every request begins at ypserv. */
    @Override
    protected ProxiedAddress proxied(TestServer server) {
        FaultProxy proxy = new FaultProxy(master.ypservPort());
        return new ProxiedAddress(server.url() + "?secretFile=" + secret + "&ypservPort=" + proxy.port(), proxy);
    }

    @Override
    protected Duration lease() {
        return Duration.ofSeconds(16);
    }

    /** The master takes only a few writes a second. */
    @Override
    protected int crowdSize() {
        return 4;
    }
}
