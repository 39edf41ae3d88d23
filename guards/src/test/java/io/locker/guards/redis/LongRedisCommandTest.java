package io.locker.guards.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Commands with more arguments than Lua unpacks at once. */
@Tag("ci")
final class LongRedisCommandTest {
    private final Jedis jedis =
            new Jedis(URI.create(TestServers.shared(RedisLaunchConfig.PLAIN).url()), 60_000);
    private final String key = "long-" + UUID.randomUUID();
    private final RedisGuard guard = new RedisGuard(
            script -> jedis.eval(script.text(), script.keys(), script.arguments()), key + ":", Duration.ofHours(1));
    private final Offer offer = new Offer(key, new FencingToken(5));

    @AfterEach
    void disconnect() {
        jedis.close();
    }

    private static String[] numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toArray(String[]::new);
    }

    @Test
    void aScriptGetsAllArguments() {
        RedisCommand count = RedisCommand.script("return #ARGV .. ' ' .. ARGV[1] .. ' ' .. ARGV[#ARGV]");

        assertThat(guard.run(offer, count.with(List.of(), List.of(numbers(20_000)))))
                .isEqualTo("20000 0 19999");
    }

    @ParameterizedTest
    @ValueSource(ints = {7_998, 7_999, 12_000})
    void aListGetsItsElementsInOrder(int count) {
        assertThat(guard.run(offer, RedisCommand.of("RPUSH", key, numbers(count))))
                .isEqualTo((long) count);
        assertThat(jedis.lrange(key, 0, -1)).isEqualTo(List.of(numbers(count)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hset", "ZADD"})
    void aSplitCommandKeepsPairsTogetherAndSumsTheResults(String command) {
        assertThat(guard.run(offer, RedisCommand.of(command, key, numbers(10_000))))
                .isEqualTo(5_000L);
    }

    @Test
    void aCommandThatCannotBeSplitIsRefusedUnsent() {
        assertThatThrownBy(() -> RedisCommand.of("XADD", key, numbers(7_999)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("command=XADD arguments=7999 most=7998");
    }
}
