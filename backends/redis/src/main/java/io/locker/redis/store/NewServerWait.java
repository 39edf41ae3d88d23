package io.locker.redis.store;

import io.locker.redis.address.RedisKeys;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.topology.FoundPrimary;
import io.locker.redis.topology.RedisServerInfo;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The time for which a new client stays away from a server that has just started without Locker's record. That server
 * may have lost all its data, and only the return of a holder would begin the {@linkplain RedisGrantPause pause}.
 */
final class NewServerWait {
    private static final Duration TIME_TO_RECONNECT = Duration.ofSeconds(3);

    private final RedisKeys keys;
    private final Duration minUptime;

    /** Creates the wait of a client that accepts a pause up to the given limit, or any if that is null. */
    NewServerWait(RedisKeys keys, @Nullable Duration limit) {
        this.keys = keys;
        minUptime = limit != null && limit.compareTo(TIME_TO_RECONNECT) < 0 ? limit : TIME_TO_RECONNECT;
    }

    /** Returns the time still to wait. Sends nothing to a server that was old enough when the client found it. */
    Duration remaining(FoundPrimary found, long deadline) throws BrokenConnectionException, RedisErrorReplyException {
        RedisServerInfo server = found.server();
        if (minUptime.isZero()
                || !server.tellsIdentity()
                || !server.timeUntilUpFor(minUptime).isPositive()) {
            return Duration.ZERO;
        }
        RedisRequest hasRecord = new RedisRequest("EXISTS").add(keys.server());
        if (new RedisReply(found.wire().ask(hasRecord, deadline)).isNumber(1)) {
            return Duration.ZERO;
        }
        String info = new RedisReply(found.wire().ask(new RedisRequest("INFO"), deadline)).text();
        return RedisServerInfo.of(server.node(), info).timeUntilUpFor(minUptime);
    }
}
