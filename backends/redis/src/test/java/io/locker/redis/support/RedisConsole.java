package io.locker.redis.support;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.credentials.Credentials;
import io.locker.redis.address.RedisAddress;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.connection.ConnectionOverrides;
import io.locker.redis.connection.RedisConnection;
import io.locker.redis.connection.RedisConnector;
import io.locker.redis.connection.RedisConnector.ConnectionRequest;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A connection with which tests can send any command to a server, as with {@code redis-cli}. */
public final class RedisConsole implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** Never closed; it has no threads. */
    private static final RedisConnector NETWORK =
            new RedisConnector(null, ConnectionOverrides.NONE, TimeSource.system());

    private final RedisConnection wire;

    private RedisConsole(RedisConnection wire) {
        this.wire = wire;
    }

    /** Connects to the first server that an address names. */
    public static RedisConsole of(String url) {
        RedisAddress location = RedisAddress.of(BackendUri.parse(url));
        return of(location.nodes().get(0));
    }

    public static RedisConsole of(HostPort node) {
        return new RedisConsole(connect(node));
    }

    public static RedisConnection connect(HostPort node) {
        return NETWORK.connect(
                node,
                new ConnectionRequest(Credentials.NONE, 0, RedisConnector.Purpose.REQUESTS),
                System.nanoTime() + PATIENCE.toNanos());
    }

    public static RedisConsole of(int port) {
        return of(new HostPort("127.0.0.1", port));
    }

    public RedisReply ask(String... args) {
        try {
            return new RedisReply(wire.ask(request(args), System.nanoTime() + PATIENCE.toNanos()));
        } catch (BrokenConnectionException | RedisErrorReplyException e) {
            throw new BackendUnavailableException("The test could not ask. words=" + List.of(args) + " " + e, e);
        }
    }

    private static RedisRequest request(String... args) {
        RedisRequest request = new RedisRequest(args[0]);
        for (String arg : List.of(args).subList(1, args.length)) {
            request.add(arg);
        }
        return request;
    }

    /** The keys that match a pattern; only servers for tests are small enough for that. */
    public List<String> keys(String pattern) {
        RedisReply said = ask("KEYS", pattern);
        List<String> keys = new ArrayList<>();
        for (int at = 0; at < said.list().size(); at++) {
            keys.add(said.at(at).text());
        }
        keys.sort(String::compareTo);
        return keys;
    }

    /** Skips the test if the server is older than the given major version. */
    public void assumeVersion(int major) {
        String version = fact("server", "redis_version");
        assumeTrue(
                Integer.parseInt(version.split("\\.", 2)[0]) >= major,
                "This server is too old for the test. version=" + version + " needed=" + major);
    }

    /**
     * Waits until a replica has confirmed a write to this primary, because a connected replica may not receive writes
     * yet.
     */
    public void awaitReplica() {
        ask("SET", "written", "once");
        ask("DEL", "written");
        Await.until("the replica is in step", () -> ask("WAIT", "1", "100").isNumber(1));
    }

    /** One line of INFO. */
    public String fact(String section, String name) {
        return ask("INFO", section)
                .text()
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    @Override
    public void close() {
        wire.close();
    }
}
