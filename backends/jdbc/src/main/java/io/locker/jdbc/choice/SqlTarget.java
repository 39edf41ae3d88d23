package io.locker.jdbc.choice;

import io.locker.jdbc.connection.ConnectionOpener;
import io.locker.spi.BackendProvider.OpenRequest;

/**
 * A database that an address names, in the form in which any kind of store can open it.
 *
 * @param prefix the prefix of the tables; for PostgreSQL's native store, its schema
 * @param connections the maximum number of connections for requests
 */
public record SqlTarget(ConnectionOpener opener, String prefix, int connections, OpenRequest request) {
    /** Returns the address without secrets. */
    public String shown() {
        return request.uri().toString();
    }
}
