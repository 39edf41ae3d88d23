package io.locker.remote;

import io.locker.api.LockException;
import io.locker.internal.credentials.LoginBackoff;
import io.locker.remote.RemoteConnection.ConnectionContext;
import io.locker.spi.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the node that serves. Each {@link LeaderSearch} begins with the node that served last. */
final class LeaderFinder {
    private final RemoteAddress location;
    private final ConnectionContext context;
    private final LoginBackoff logins;
    private final ExpectedCluster cluster = new ExpectedCluster();
    private volatile @Nullable HostPort last;
    private volatile boolean closed;

    LeaderFinder(RemoteAddress location, ConnectionContext context) {
        this.location = location;
        this.context = context;
        logins = new LoginBackoff(context.time());
    }

    /**
     * Opens a connection. Searches until a node serves or the timeout expires; fails at once if no node was ever
     * reached.
     */
    RemoteConnection find(Duration within) {
        List<HostPort> order = new ArrayList<>(location.nodes());
        HostPort served = last;
        if (served != null) {
            order.add(0, served);
        }
        String token = context.token().text();
        logins.check(token);
        long deadline = context.time().nanos() + within.toNanos();
        try (LeaderSearch search = new LeaderSearch(location, context, cluster, deadline, () -> closed)) {
            RemoteConnection connection = search.run(order, served != null);
            last = connection.node();
            logins.succeeded();
            return connection;
        } catch (LockException e) {
            logins.failed(token, e);
            throw e;
        }
    }

    void close() {
        closed = true;
    }
}
