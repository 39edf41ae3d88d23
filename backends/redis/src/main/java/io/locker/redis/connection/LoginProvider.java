package io.locker.redis.connection;

import io.locker.internal.credentials.Credentials;
import java.util.concurrent.CompletableFuture;

/** Supplies the credentials for each new connection, in place of those in the address. */
public interface LoginProvider {

    /** Asks for the current credentials. Does not block. */
    CompletableFuture<Credentials> resolve();
}
