package io.locker.jdbc.choice;

import io.locker.jdbc.connection.ConnectionOpener;
import io.locker.jdbc.connection.ConnectionSource;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;

/**
 * A database that an address names, in the form in which any kind of store can open it.
 *
 * @param prefix the prefix of the tables; for PostgreSQL's native store, its schema
 * @param connections the maximum number of connections for requests
 */
public record SqlTarget(ConnectionOpener opener, String prefix, int connections, OpenRequest request) {
    /** Returns the maximum number of connections that a parameter of an address sets, or else the default. */
    public static int parseConnections(BackendUri uri, String parameter) {
        String text = uri.parameters().getOrDefault(parameter, Integer.toString(ConnectionSource.DEFAULT_CONNECTIONS));
        if (!text.matches("0*([1-9][0-9]?|100)")) {
            throw new IllegalArgumentException("The parameter must be between 1 and 100. " + parameter + "=" + text);
        }
        return Integer.parseInt(text);
    }

    /** Returns the address without secrets. */
    public String shown() {
        return request.uri().toString();
    }
}
