package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command on locks in a MariaDB database. */
@Tag("slow")
final class MariaDbCommandTest extends ServerBackendCommandTest {
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final String address = TestServers.shared(new MariaDbLaunchConfig()).url() + "?prefix=cli_"
            + ProcessHandle.current().pid() + "_" + NUMBERS.incrementAndGet();

    @Override
    String at() {
        return "jdbc:" + address;
    }

    @Test
    void theSchemaIsPrinted() {
        TestProcess printed = locker("schema", "--mysql", "--prefix", "app");

        assertThat(printed.exitCode()).isZero();
        assertThat(printed.out()).contains("\ndelimiter $$\n", "procedure if not exists app_swap(");
    }

    @Test
    void theSchemaForSpringHasNoDelimiter() {
        TestProcess printed = locker("schema", "--mysql", "--spring", "--prefix", "app");

        assertThat(printed.exitCode()).isZero();
        assertThat(printed.out()).contains("procedure if not exists app_swap(").doesNotContain("delimiter", "$$");
    }
}
