package io.locker.server.access;

import io.locker.api.NotPermittedException;
import io.locker.server.engine.ClientConnection;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.server.engine.MessageSink;
import io.locker.server.tls.WatchedFiles;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An authenticator that identifies users and enforces the access rules. A user who is removed from the files loses
 * access at once, even on open connections.
 */
public final class AccessControl implements ClientAuthenticator, AutoCloseable {
    private final ConnectionAcceptor server;
    private final Audit audit;
    private final PolicyWatcher policy;
    private final Set<AuthorizedConnection> connections = ConcurrentHashMap.newKeySet();

    /**
     * Creates an authenticator that enforces the rules in the given files, and polls them for changes.
     *
     * @param every the polling interval
     * @throws IllegalArgumentException if the files cannot be read
     */
    public AccessControl(AccessFiles files, ConnectionAcceptor server, Audit audit, Duration every) {
        this.server = server;
        this.audit = audit;
        policy = new PolicyWatcher(files, every, this::turnAway);
    }

    /**
     * Reads the rules and the tokens once, without querying a directory.
     *
     * @throws IllegalArgumentException if the files cannot be read
     */
    public static void checkFiles(AccessFiles files) {
        PolicyWatcher.open(files, WatchedFiles.EVERY).close();
    }

    @Override
    public ConnectionAcceptor admit(Credentials credentials) {
        AdmittedUser admitted = new AdmittedUser(credentials, known(credentials));
        if (admitted.rights().isNone()) {
            throw denied(admitted, "come in");
        }
        return new UserConnectionAcceptor(admitted);
    }

    /** The acceptor for one user's connections. It is the same for all of that user's credentials. */
    private final class UserConnectionAcceptor implements ConnectionAcceptor {
        private final AdmittedUser admitted;

        UserConnectionAcceptor(AdmittedUser admitted) {
            this.admitted = admitted;
        }

        @Override
        public ClientConnection connect(MessageSink sink) {
            return open(admitted, sink);
        }

        private AccessControl control() {
            return AccessControl.this;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof UserConnectionAcceptor received
                    && received.control() == control()
                    && received.admitted.user.equals(admitted.user);
        }

        @Override
        public int hashCode() {
            return admitted.user.hashCode();
        }
    }

    private ClientConnection open(AdmittedUser admitted, MessageSink sink) {
        AuthorizedConnection connection = new AuthorizedConnection(admitted, sink);
        connection.open(server.connect(connection));
        connections.add(connection);
        if (!admitted.isAdmitted()) {
            connection.close();
            throw denied(admitted, "come in");
        }
        return connection;
    }

    @Override
    public Optional<UserRights> rightsOf(Credentials credentials) {
        Principal user = known(credentials);
        return Optional.of(new UserRights(user, policy.value().rules().of(user)));
    }

    @Override
    public Administrator requireAdministrator(Credentials credentials) {
        AdmittedUser admitted = new AdmittedUser(credentials, known(credentials));
        if (!admitted.rights().mayAnywhere(Permission.ADMINISTER)) {
            throw denied(admitted, Permission.ADMINISTER.toString());
        }
        return new Administrator(admitted.user().name(), audit);
    }

    private NotPermittedException denied(AdmittedUser admitted, String what) {
        audit.turnedAway(admitted.user().name(), admitted.credentials.from(), what);
        return new NotPermittedException(
                "The user does not have the required permission. user=" + admitted.user() + " verb=\"" + what + "\"",
                null);
    }

    /** Returns the authenticated user; throws NotAuthenticatedException if there is none. */
    private Principal known(Credentials credentials) {
        try {
            return find(credentials).orElseThrow(() -> {
                boolean shown = credentials.hasAuthorization();
                return new NotAuthenticatedException(
                        shown
                                ? "The access token is not recognized."
                                : "The server requires a token or a client certificate.");
            });
        } catch (NotAuthenticatedException e) {
            audit.turnedAway("", credentials.from(), "authenticate");
            throw e;
        }
    }

    /** Identifies the user. A token takes precedence over a certificate, even if the token is unknown. */
    private Optional<Principal> find(Credentials credentials) {
        if (credentials.hasAuthorization()) {
            return credentials.token().flatMap(policy.value().tokens()::find);
        }
        try {
            return credentials.certificate().map(CertificateUserName::user);
        } catch (IllegalArgumentException e) {
            throw new NotAuthenticatedException(String.valueOf(e.getMessage()));
        }
    }

    private void turnAway() {
        for (AuthorizedConnection connection : connections) {
            if (!connection.connectedUser().isAdmitted()) {
                connection.turnAway("The server no longer grants this user access. user="
                        + connection.connectedUser().user());
            }
        }
    }

    /** Stops polling the files. Open connections keep the rules that were read last. */
    @Override
    public void close() {
        policy.close();
    }

    /** An authenticated user, with the credentials that the client presented. */
    private final class AdmittedUser implements AuthorizedConnection.ConnectedUser {
        private final Credentials credentials;
        private final Principal user;

        AdmittedUser(Credentials credentials, Principal user) {
            this.credentials = credentials;
            this.user = user;
        }

        @Override
        public Principal user() {
            return user;
        }

        @Override
        public UserPermissions rights() {
            return policy.value().rules().of(user);
        }

        @Override
        public Audit audit() {
            return audit;
        }

        /** Returns whether the client would be admitted now. */
        @Override
        public boolean isAdmitted() {
            return !rights().isNone() && find(credentials).filter(user::equals).isPresent();
        }

        @Override
        public void left(AuthorizedConnection connection) {
            connections.remove(connection);
        }
    }
}
