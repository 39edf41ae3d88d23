package io.locker.redis;

import io.locker.LockerOptions;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.support.RedisConsole;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** One test's own key prefix on a server. */
final class RedisTestStore {
    /** For clients whose lease must not end by accident. */
    static final LockerOptions LONG_LEASE =
            LockerOptions.defaults().withLease(Duration.ofSeconds(30)).withRequestTimeout(Await.SOON);

    static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final AtomicLong PLACES = new AtomicLong();

    private final TestServer server;
    private final String prefix =
            "test-" + ProcessHandle.current().pid() + "-" + System.nanoTime() + "-" + PLACES.incrementAndGet();

    RedisTestStore(TestServer server) {
        this.server = server;
    }

    /** Returns a new prefix on the server that all tests share. */
    static RedisTestStore shared() {
        return new RedisTestStore(TestServers.shared(RedisLaunchConfig.PLAIN));
    }

    TestServer server() {
        return server;
    }

    String prefix() {
        return prefix;
    }

    String uri() {
        return server.url() + "?prefix=" + prefix;
    }

    /** Opens a client the way that a user does. */
    StoreBackend open() {
        return open(uri());
    }

    static StoreBackend open(String uri) {
        return open(uri, TIMEOUT);
    }

    static StoreBackend open(String uri, Duration timeout) {
        return (StoreBackend)
                new RedisBackendProvider().open(new OpenRequest(BackendUri.parse(uri), timeout, TimeSource.system()));
    }

    /** Returns a connection for inspecting the server. */
    RedisConsole console() {
        return RedisConsole.of(server.url());
    }

    /** Returns all keys with this prefix. */
    List<String> keys() {
        try (RedisConsole console = console()) {
            return console.keys("{" + prefix + "}:*");
        }
    }

    /**
     * Returns the remaining keys of locks and sessions, and index entries without a lock. The permanent keys are
     * excluded.
     */
    List<String> leftovers() {
        try (RedisConsole console = console()) {
            String tag = "{" + prefix + "}:";
            List<String> left = new ArrayList<>(console.keys(tag + "*"));
            left.removeAll(List.of(tag + "revision", tag + "names", tag + "server"));
            RedisReply names = console.ask("ZRANGE", tag + "names", "0", "-1");
            for (int at = 0; at < names.list().size(); at++) {
                String name = names.at(at).text();
                if (console.ask("EXISTS", tag + "l:" + name).isNumber(0)) {
                    left.add("name without a lock " + name);
                }
            }
            return left;
        }
    }

    /** Removes everything. */
    void clear() {
        try (RedisConsole console = console()) {
            for (String key : console.keys("{" + prefix + "}:*")) {
                console.ask("DEL", key);
            }
        }
    }
}
