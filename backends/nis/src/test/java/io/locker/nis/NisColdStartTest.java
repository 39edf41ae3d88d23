package io.locker.nis;

import io.locker.testsupport.coldstart.ColdStartContract;
import io.locker.testsupport.server.NisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** The cold start on NIS, which has no TLS. */
final class NisColdStartTest extends ColdStartContract {
    @Override
    protected List<String> startServers(Path folder) throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef".repeat(2));
        TestServer master =
                start(NisLaunchConfig.master(NisAccounts.passwdLines(secret, 59_999, Instant.now()), List.of()));
        return List.of(master.url() + "?secretFile=" + secret);
    }
}
