package io.locker.server.access;

import io.locker.api.NotPermittedException;
import io.locker.server.engine.ConnectionAcceptor;
import java.util.Optional;

/** An authenticator of clients, for use by a transport. */
public interface ClientAuthenticator {

    /**
     * Returns an authenticator that admits every client, for a server without access control.
     *
     * @param audit the audit log for actions on other clients' holds
     */
    static ClientAuthenticator open(ConnectionAcceptor server, Audit audit) {
        return new AllowAllAuthenticator(server, audit);
    }

    /**
     * Authenticates a client.
     *
     * @return an acceptor that enforces the client's permissions; equal for the same user
     * @throws NotAuthenticatedException if the credentials identify no user
     * @throws NotPermittedException if the user has no permissions at all
     */
    ConnectionAcceptor admit(Credentials credentials);

    /**
     * Returns a client's current rights, for a transport that filters data which several users share.
     *
     * @return the rights; empty if the server has no access rules
     * @throws NotAuthenticatedException if the credentials identify no user
     */
    Optional<UserRights> rightsOf(Credentials credentials);

    /**
     * Checks that a client may administer the server.
     *
     * @return the administrator, which audits the client's actions
     * @throws NotAuthenticatedException if the credentials identify no user
     * @throws NotPermittedException if the user is not an administrator
     */
    Administrator requireAdministrator(Credentials credentials);
}
