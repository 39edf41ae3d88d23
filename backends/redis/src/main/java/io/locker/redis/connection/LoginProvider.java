package io.locker.redis.connection;

import io.locker.internal.credentials.Credentials;
import java.time.Duration;

/** Supplies the credentials for each new connection, in place of those in the address. */
public interface LoginProvider {

    /** Waits for the credentials of a client that opens, within the limit of a fetch. */
    void prefetch(Duration requestTimeout);

    /** Returns the current credentials by the deadline. A fetch that takes longer serves a later call. */
    Credentials get(long deadline);
}
