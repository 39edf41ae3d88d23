package io.locker.redis.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.locker.redis.address.RedisKeys;
import io.locker.redis.connection.PendingRedisRequest;
import io.locker.redis.connection.RedisConnection;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.Utf8;
import io.locker.redis.store.SharedScriptCalls.Part;
import io.locker.redis.store.SharedScriptCalls.Result;
import io.locker.redis.support.RedisConsole;
import io.locker.redis.support.RedisMonitor;
import io.locker.spi.HostPort;
import io.locker.testkit.Await;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Callers that arrive while the thread that does the I/O is busy. */
final class SharedScriptCallsTest {
    private final TestServer server = TestServers.own(RedisLaunchConfig.PLAIN);
    private final RedisConnection wire = RedisConsole.connect(new HostPort("127.0.0.1", server.port()));
    private final RedisConsole console = RedisConsole.of(server.port());
    private final RedisKeys keys = new RedisKeys("", "locker");
    private final SharedScriptCalls takes =
            new SharedScriptCalls(RedisLuaScript.TAKE, keys, new RedisGrantPause(keys, null, () -> {}));
    private final SharedScriptCalls releases = new SharedScriptCalls(RedisLuaScript.RELEASE, keys, null);

    @AfterEach
    void close() {
        wire.close();
        console.close();
        server.close();
    }

    @Test
    void callersShareOneCallAndGetTheirOwnResults() throws Exception {
        long held = number(together(takes, part("held", "first")).get(0));
        try (RedisMonitor monitor = RedisMonitor.of(server.port())) {
            List<Future<Result>> results = together(takes, part("a", "A"), part("held", "second"), part("b", "B"));

            assertThat(number(results.get(0))).isGreaterThan(held);
            assertThat(Await.get(results.get(1)).reply().isList()).isTrue();
            assertThat(number(results.get(2))).isEqualTo(number(results.get(0)) + 1);
            assertThat(monitor.requests()).containsExactly("evalsha");
            assertThat(List.of(field("a", "d"), field("held", "d"), field("b", "d")))
                    .containsExactly("A", "first", "B");
            assertThat(console.ask("GET", "{locker}:revision").text()).isEqualTo(field("b", "r"));
        }
    }

    @Test
    void aSharedReleaseChecksRevisionsAndKeepsRequests() throws Exception {
        for (Future<Result> taken : together(takes, part("a", "A"), part("b", "B"), part("c", "C"))) {
            Await.get(taken);
        }
        Await.get(together(releases, part("loads the script", "1")).get(0));
        console.ask("HSET", "{locker}:l:c", "9", "request");

        for (Future<Result> released :
                together(releases, part("a", field("a", "r")), part("b", "1"), part("c", field("c", "r")))) {
            Await.get(released);
        }

        assertThat(console.keys("{locker}:l:*")).containsExactlyInAnyOrder("{locker}:l:b", "{locker}:l:c");
        assertThat(console.ask("ZCARD", "{locker}:names").number()).isEqualTo(2);
        assertThat(field("b", "d")).isEqualTo("B");
        assertThat(console.ask("HKEYS", "{locker}:l:c").list()).hasSize(1);
    }

    @Test
    void aLockRequestedTwiceInOneCallIsTakenOnce() throws Exception {
        Await.get(together(takes, part("loads the script", "")).get(0));

        List<Future<Result>> results = together(takes, part("a", "first"), part("a", "second"));

        assertThat(number(results.get(0))).isPositive();
        assertThat(Await.get(results.get(1)).reply().isList()).isTrue();
        assertThat(field("a", "d")).isEqualTo("first");
    }

    /** TIME returns the microseconds without leading zeros. */
    @Test
    void theTimeIsRightEarlyInASecondToo() throws Exception {
        long now;
        int count = 0;
        do {
            String name = "order/" + count++;
            now = takes.run(wire, part(name, "held"), System.nanoTime() + Await.EVENTUALLY.toNanos())
                    .now();

            assertThat(now / 1_000)
                    .isCloseTo(
                            System.currentTimeMillis(),
                            within(Duration.ofHours(1).toMillis()));
            assertThat(field(name, "w")).isEqualTo(Long.toString(now));
        } while (now % 1_000_000 >= 100_000);
    }

    @Test
    void aBadKeyOfOneLockDoesNotFailTheOthers() throws Exception {
        Await.get(together(takes, part("loads the script", "")).get(0));
        console.ask("SET", "{locker}:l:foreign", "no hash");

        List<Future<Result>> results = together(takes, part("a", "A"), part("foreign", "F"));

        assertThat(number(results.get(0))).isPositive();
        assertThat(results.get(1))
                .failsWithin(Await.SOON)
                .withThrowableThat()
                .withCauseInstanceOf(RedisErrorReplyException.class);
    }

    /** Starts a caller for each part in turn, while an earlier request occupies the thread that does the I/O. */
    private List<Future<Result>> together(SharedScriptCalls calls, Part... parts) {
        CompletableFuture<Boolean> allWait = new CompletableFuture<>();
        CompletableFuture<Boolean> busy = new CompletableFuture<>();
        PendingRedisRequest earlier = new PendingRedisRequest(new RedisRequest("ECHO", "busy")) {
            @Override
            public RedisRequest seal() {
                busy.complete(true);
                allWait.join();
                return super.seal();
            }
        };
        wire.send(earlier);
        new Thread(new FutureTask<>(() -> wire.await(earlier, System.nanoTime() + Await.EVENTUALLY.toNanos()))).start();
        Await.until("the leader is busy", busy::isDone);
        List<Future<Result>> results = new ArrayList<>();
        try {
            for (Part part : parts) {
                FutureTask<Result> result =
                        new FutureTask<>(() -> calls.run(wire, part, System.nanoTime() + Await.EVENTUALLY.toNanos()));
                Thread caller = new Thread(result);
                caller.start();
                Await.until("the caller waits", () -> LockSupport.getBlocker(caller) instanceof PendingRedisRequest);
                results.add(result);
            }
        } finally {
            allWait.complete(true);
        }
        return results;
    }

    private Part part(String name, String argument) {
        return new Part(keys.hash(Utf8.bytes(name)), Utf8.bytes(name), Utf8.bytes(argument));
    }

    private String field(String name, String field) {
        return console.ask("HGET", "{locker}:l:" + name, field).text();
    }

    private static long number(Future<Result> result) throws ExecutionException {
        return Await.get(result).reply().number();
    }
}
