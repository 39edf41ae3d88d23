package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.cli.support.ExitCode;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code locker ui --demo} has something for every view of the page, and touches no real locks. */
@Tag("ci")
final class UiDemoTest extends CommandTest {
    private static final List<String> COUNTS =
            List.of("\"cycles\":1,", "\"elections\":1,", "\"shardGroups\":1,", "\"failedJobs\":3}");

    @Test
    void showsSampleActivityAndRemovesItsDirectory() {
        TestProcess demo = locker("ui", "--demo", "--listen", "0");
        Await.until("the URL, or the end", () -> demo.out().contains("\n") || !demo.isAlive());
        assertThat(demo.out()).as(demo::err).contains("#token=");
        URI status = URI.create(demo.out().strip()).resolve("api/status");

        Await.until("a status with " + COUNTS, () -> COUNTS.stream().allMatch(read(status)::contains));
        Path samples = Path.of(read(status).replaceFirst("(?s).*\"address\":\"file:([^\"]+)\".*", "$1"));
        assertThat(samples).isDirectory();

        demo.signal("TERM");
        Await.until("the end", () -> !demo.isAlive());
        assertThat(samples).doesNotExist();
        assertThat(file("locks")).as("the store of LOCKER_AT").doesNotExist();
    }

    @Test
    void refusesAnAddress() {
        TestProcess demo = locker("ui", "--demo", "--at", at());

        assertThat(demo.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(demo.err()).contains("--demo cannot be combined with --at");
    }

    private static String read(URI uri) {
        try (InputStream in = uri.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
