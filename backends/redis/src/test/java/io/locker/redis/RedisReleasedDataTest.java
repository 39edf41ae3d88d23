package io.locker.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.testsupport.compatibility.ReleasedData;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads the keys that each release wrote into a server, and opens it. */
@Tag("ci")
class RedisReleasedDataTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"691226e5", "abba17b7", "5f69d555", "c352309e", "40cde9f6", "d38c6225", "f2aa323e", "31ed0bea"})
    void theLocksAreReadAndPassOnWithGreaterTokens(String release) throws Exception {
        ReleasedData data = ReleasedData.named(release);
        try (TestServer server = TestServers.own(RedisLaunchConfig.PLAIN)) {
            for (String line : Files.readAllLines(data.directory().resolve("commands.txt"))) {
                ReplicatedShard.ask(
                        server,
                        Stream.of(line.split(" ", -1))
                                .map(word -> URLDecoder.decode(word, UTF_8))
                                .toArray(String[]::new));
            }

            data.assertOpensAndPassesOn(server.url() + "?prefix=released_" + release);
        }
    }
}
