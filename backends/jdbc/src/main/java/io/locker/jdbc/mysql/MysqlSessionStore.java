package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlStatement.call;

import io.locker.api.LockException;
import io.locker.internal.concurrent.Throttle;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.failover.ServerConditions;
import io.locker.jdbc.failover.ServerRecordStore;
import io.locker.spi.StoreSessions;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Sessions as rows that expire by the server's clock.
 *
 * <p>Holds do not survive a dump that locks the tables. A holder cannot renew its lease meanwhile, and any client may
 * take the lock as soon as the tables are free.
 */
final class MysqlSessionStore implements StoreSessions {
    private static final System.Logger LOG = System.getLogger(MysqlSessionStore.class.getName());

    private final MysqlRequestSender sender;
    private final MysqlSchema schema;
    private final MysqlWakeUpPoller poller;
    private final ServerConditions conditions;
    private final Throttle warnings = new Throttle();
    private volatile boolean hasClosedSession;

    /** One heartbeat in ten seconds also removes expired sessions that nobody asks about. */
    private final Throttle sweeps = new Throttle(Duration.ofSeconds(10));

    MysqlSessionStore(
            MysqlRequestSender sender, MysqlSchema schema, MysqlWakeUpPoller poller, ServerConditions conditions) {
        this.conditions = conditions;
        this.sender = sender;
        this.schema = schema;
        this.poller = poller;
    }

    @Override
    public void open(NewSession session, WakeListener listener) {
        if (hasClosedSession) {
            // The server may have closed an idle connection. A query can be repeated on a new one; the insert cannot.
            sender.ask(Purpose.SESSION, MysqlStatement.of("select 1"), row -> true);
        }
        MysqlStatement open = call(
                schema.name("open"),
                session.id(),
                TimeUnit.MICROSECONDS.convert(session.timeToLive()),
                ServerRecordStore.holderOf(session));
        try {
            schema.repairing(() -> sender.change(Purpose.SESSION, open, row -> true));
        } catch (LockException e) {
            if (MysqlErrors.code(e) == MysqlErrors.DUPLICATE_KEY) {
                throw new IllegalArgumentException("A session id must not be reused. session=" + session.id(), e);
            }
            throw e;
        }
        poller.listen(session.id(), listener);
    }

    @Override
    public boolean beat(String session) {
        return beat(session, sender.requestTimeout());
    }

    @Override
    public boolean beat(String session, Duration timeout) {
        poller.noteHeartbeat(session);
        MysqlStatement beat = call(schema.name("beat"), session, sweeps.tryAcquire(System.nanoTime()))
                .requiring(conditions.ofHeartbeat());
        try {
            boolean alive = schema.repairing(() -> sender.beat(beat, row -> row.getBoolean(1), timeout))
                    .get(0);
            if (!alive) {
                poller.forget(session);
            }
            return alive;
        } catch (LockException e) {
            // Warn now, because a holder may stop its work before the lost lease would report the cause.
            if ((MysqlErrors.isBlocked(e) || MysqlErrors.isOverUserLimit(e))
                    && warnings.tryAcquire(System.nanoTime())) {
                LOG.log(Level.WARNING, "The client cannot renew its lease. " + e.getMessage());
            }
            throw e;
        }
    }

    @Override
    public void close(String session) {
        hasClosedSession = true;
        poller.forget(session);
        sender.ask(Purpose.SESSION, call(schema.name("end"), session), row -> true);
    }

    @Override
    public Set<String> bury(Set<String> suspects) {
        if (suspects.isEmpty()) {
            return Set.of();
        }
        MysqlStatement bury = call(schema.name("bury"), MysqlStatement.sessionList(suspects));
        return Set.copyOf(
                schema.repairing(() -> sender.ask(Purpose.REQUEST, bury, row -> MysqlStatement.text(row, 1))));
    }

    @Override
    public Optional<Set<String>> findExpired(Set<String> suspects) {
        Set<String> expired = new HashSet<>(suspects);
        if (!suspects.isEmpty()) {
            MysqlStatement alive = MysqlStatement.of(
                    "select id from " + schema.name("session") + " where expires_at > " + MysqlSchema.NOW
                            + " and id in (" + MysqlStatement.placeholders(suspects.size()) + ")",
                    suspects.toArray());
            sender.ask(Purpose.REQUEST, alive, row -> MysqlStatement.text(row, 1))
                    .forEach(expired::remove);
        }
        return Optional.of(expired);
    }
}
