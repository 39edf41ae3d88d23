package io.locker.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.compatibility.ReleasedData;
import io.locker.testsupport.compatibility.ReleasesWith;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

/** Loads the keys that each release wrote into a server, and opens it. */
@Tag("ci")
class RedisReleasedDataTest {

    @ParameterizedTest
    @ReleasesWith("commands.txt")
    void theLocksAreReadAndPassOnWithGreaterTokens(String release) throws Exception {
        ReleasedData data = ReleasedData.named(release);
        List<String> commands = Files.readAllLines(data.directory().resolve("commands.txt"));
        try (TestServer server = TestServers.own(RedisLaunchConfig.PLAIN)) {
            for (String line : commands) {
                ReplicatedShard.ask(
                        server,
                        Stream.of(line.split(" ", -1))
                                .map(word -> URLDecoder.decode(word, UTF_8))
                                .toArray(String[]::new));
            }
            String address = server.url() + "?prefix=released_" + release;

            // The record names another server, and the lease for which this one must therefore pause.
            boolean hasServerRecord = commands.stream().anyMatch(line -> line.contains("%3Aserver "));
            assertThat(pauseAt(address)).isCloseTo(Duration.ofMinutes(hasServerRecord ? 30 : 0), Duration.ofMinutes(5));
            data.assertOpensAndPassesOn(address + "&maxGrantPause=0");
        }
    }

    private static Duration pauseAt(String address) {
        BackendUri uri = BackendUri.parse(address);
        try (StoreBackend store =
                (StoreBackend) new RedisBackendProvider().open(new OpenRequest(uri, Await.SOON, TimeSource.system()))) {
            LockRecord record = store.read(new LockName("orders/42"));
            return Duration.of(record.isPaused() ? record.pausedUntil() - record.now() : 0, ChronoUnit.MICROS);
        }
    }
}
