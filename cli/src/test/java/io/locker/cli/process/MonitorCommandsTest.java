package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code locker top} and {@code locker ui} as processes. */
@Tag("ci")
final class MonitorCommandsTest extends CommandTest {

    @Test
    void nestedRunsThatDeadlockAreShownAsACycle() throws IOException {
        TestProcess first = nested("a", "b");
        TestProcess second = nested("b", "a");
        first.awaitOut("held");
        second.awaitOut("held");
        Files.createFile(file("go"));
        try (Locker observer = Locker.open(at(), LockerOptions.defaults().withRequestTimeout(Await.SOON))) {
            Await.until(
                    FILLS_CACHE,
                    "both inner runs wait",
                    () -> Stream.of("a", "b")
                            .noneMatch(name ->
                                    observer.lock(name).inspect().waiters().isEmpty()));
        }

        TestProcess top = locker("top");

        assertThat(top.exitCode()).as(top::err).isZero();
        assertThat(top.out())
                .contains("CYCLE, likely a deadlock", "[cycle]")
                .containsPattern("waits for a, held by .*pid " + first.pid())
                .containsPattern("waits for b, held by .*pid " + second.pid())
                .doesNotContain("\u001b");
    }

    private TestProcess nested(String outer, String inner) {
        String self = Installation.shared().quoted();
        return run(
                outer,
                "--",
                "sh",
                "-c",
                "echo held; until [ -e go ]; do sleep 0.1; done; " + self + " run " + inner + " -- true");
    }

    @Test
    void thePageIsServedReadOnlyOnLoopback() throws Exception {
        try (Locker client = Locker.open(at(), LockerOptions.defaults().withRequestTimeout(Await.SOON))) {
            client.lock("orders/42").acquire();

            String url = locker("ui", "--listen", "0").awaitOut("\n").out().strip();

            assertThat(url).matches("http://127\\.0\\.0\\.1:[0-9]+/#token=[0-9a-f]{48}");
            Await.until(
                    FILLS_CACHE,
                    "the page lists the lock",
                    () -> get(url, "api/locks").contains("orders/42"));
            assertThat(get(url, "api/status")).contains("\"breaking\":\"off\"");
            assertThat(get(url, "icon.svg")).contains("<svg");
        }
    }

    /** Reads a path with the token of the URL that {@code locker ui} has printed. */
    static String get(String printed, String path) {
        URI page = URI.create(printed);
        try {
            URLConnection connection = page.resolve(path).toURL().openConnection();
            connection.setRequestProperty("Authorization", page.getFragment().replace("token=", "Bearer "));
            try (var body = connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void mistakesAreRefusedAndCreateNoStore() {
        assertThat(locker("ui", "--listen", "70000").exitCode()).isEqualTo(64);
        assertThat(locker("top", "--limit", "0").exitCode()).isEqualTo(64);

        TestProcess top = locker("top", "--at", "file:" + file("mistyped"));
        assertThat(top.exitCode()).isEqualTo(69);
        assertThat(top.err()).contains("No lock store exists at this path");
        assertThat(file("mistyped")).doesNotExist();
    }
}
