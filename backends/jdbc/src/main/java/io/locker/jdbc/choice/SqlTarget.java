package io.locker.jdbc.choice;

import io.locker.jdbc.connection.ConnectionOpener;
import io.locker.jdbc.connection.ConnectionSource;
import io.locker.jdbc.failover.FailoverPause;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import java.time.Duration;
import java.util.Optional;

/**
 * A database that an address names, in the form in which any kind of store can open it.
 *
 * @param prefix the prefix of the tables; for PostgreSQL's native store, its schema
 * @param connections the maximum number of connections for requests
 */
public record SqlTarget(ConnectionOpener opener, String prefix, int connections, OpenRequest request) {
    /** The parameter of a {@code jdbc:} address that limits a native store's pause of grants. */
    public static final String MAX_GRANT_PAUSE = "locker." + FailoverPause.PARAMETER;

    /** Returns the maximum number of connections that a parameter of an address sets, or else the default. */
    public static int parseConnections(BackendUri uri, String parameter) {
        String text = uri.parameters().getOrDefault(parameter, Integer.toString(ConnectionSource.DEFAULT_CONNECTIONS));
        if (!text.matches("0*([1-9][0-9]?|100)")) {
            throw new IllegalArgumentException("The parameter must be between 1 and 100. " + parameter + "=" + text);
        }
        return Integer.parseInt(text);
    }

    /** Returns the limit that a {@code jdbc:} address sets for the pause of grants. */
    public Optional<Duration> maxGrantPause() {
        return FailoverPause.limitOf(request.uri(), MAX_GRANT_PAUSE);
    }

    /** Returns the address without secrets. */
    public String shown() {
        return request.uri().toString();
    }
}
