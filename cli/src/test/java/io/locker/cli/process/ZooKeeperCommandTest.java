package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command on ZooKeeper: only the address is another. */
@Tag("slow")
final class ZooKeeperCommandTest extends ServerBackendCommandTest {
    private final String address =
            TestServers.shared(ZooKeeperLaunchConfig.PLAIN).url() + "/" + UUID.randomUUID();

    @Override
    String at() {
        return address;
    }

    @Test
    void itsLibrariesAreLoadedOnlyWhenTheyAreNeeded() throws IOException {
        assertLoadedOnlyHere("org.apache.zookeeper.");
    }

    @Test
    void anAddressAmongTheWordsOfTheCommandChoosesNoBackend() {
        TestProcess run = run("c", "--", "echo", "redis://words");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).isEqualTo("redis://words\n");
    }

    @Test
    void aUserWhomZooKeeperRefusesGetsAPermissionError() {
        assertThat(run("--at", address.replace("://", "://app:right@"), "a", "--", "true")
                        .exitCode())
                .isZero();

        assertThat(locker("ls", "--at", address.replace("://", "://app:wrong@")).exitCode())
                .isEqualTo(77);
        assertThat(run("a", "--", "true").exitCode()).isEqualTo(77);
    }
}
