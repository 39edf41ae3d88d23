package io.locker.server.access;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.server.access.CommandAuthorizer.Denied;
import io.locker.server.engine.ClientConnection;
import io.locker.server.engine.MessageSink;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The connection of one user, between the transport and the server. It checks the permissions for every call, and
 * forwards allowed calls in the user's namespace. A denied call never reaches the server.
 */
final class AuthorizedConnection implements ClientConnection, MessageSink {
    private final ConnectedUser connectedUser;
    private final MessageSink sink;
    private final SerialMessageSender sender;
    private final SessionNamespace namespace;
    private final ResponseFilter responseFilter;
    private final FilteredNameListing listings = new FilteredNameListing();
    private final PendingAuditEntries pendingAudit;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile Optional<ClientConnection> server = Optional.empty();

    /** The authenticated user of a connection. */
    interface ConnectedUser {
        /** Returns the user. */
        Principal user();

        /** Returns the user's current permissions. */
        UserPermissions rights();

        /** Returns the audit log for the user's actions and denials. */
        Audit audit();

        /** Returns whether the user would still be admitted. */
        boolean isAdmitted();

        /** Called when the connection has ended. */
        void left(AuthorizedConnection connection);
    }

    AuthorizedConnection(ConnectedUser connectedUser, MessageSink sink) {
        this.connectedUser = connectedUser;
        this.sink = sink;
        sender = new SerialMessageSender(sink);
        namespace = new SessionNamespace(connectedUser.user());
        responseFilter = new ResponseFilter(namespace);
        pendingAudit = new PendingAuditEntries(connectedUser.user().name(), connectedUser.audit());
    }

    ConnectedUser connectedUser() {
        return connectedUser;
    }

    /** Attaches this connection to the server. */
    void open(ClientConnection clientConnection) {
        pendingAudit.connected(clientConnection);
        server = Optional.of(clientConnection);
        if (closed.get()) {
            clientConnection.close();
        }
    }

    // Handles calls from the client.

    @Override
    public void send(List<ServiceCall> calls) {
        UserPermissions rights = connectedUser.rights();
        CommandAuthorizer checks = new CommandAuthorizer(connectedUser.user(), rights);
        List<ServiceCall> passed = new ArrayList<>(calls.size());
        List<ServiceMessage> refused = new ArrayList<>(0);
        for (ServiceCall call : calls) {
            try {
                pass(call, checks, rights, passed);
            } catch (Denied e) {
                connectedUser.audit().denied(connectedUser.user().name(), e.verb(), e.lock());
                refused.add(new ServiceMessage.Failed(call.id(), e.told()));
            } catch (LockException e) {
                refused.add(new ServiceMessage.Failed(call.id(), e));
            }
        }
        sender.say(refused);
        if (!passed.isEmpty()) {
            server.ifPresent(clientConnection -> clientConnection.send(passed));
        }
    }

    private void pass(ServiceCall call, CommandAuthorizer checks, UserPermissions rights, List<ServiceCall> passed)
            throws Denied {
        switch (call) {
            case ServiceCall.ExecuteCommand carry -> {
                Command command = namespace.toTable(carry.command());
                checks.check(command);
                pendingAudit.begin(call.id(), command);
                passed.add(new ServiceCall.ExecuteCommand(call.id(), command, carry.mayDefer()));
            }
            case ServiceCall.ResumeSession resume ->
                passed.add(new ServiceCall.ResumeSession(call.id(), namespace.toTable(resume.session())));
            case ServiceCall.InspectLock inspect -> {
                checks.require(Permission.INSPECT, inspect.name().value());
                passed.add(call);
            }
            case ServiceCall.ListNames list -> {
                List<ServiceCall> asked = listings.ask(list, rights);
                passed.addAll(asked);
                if (asked.isEmpty()) {
                    sender.say(List.of(new ServiceMessage.NamesListed(call.id(), List.of())));
                }
            }
        }
    }

    // Handles messages from the server.

    @Override
    public void deliver(List<ServiceMessage> messages) {
        UserPermissions rights = connectedUser.rights();
        List<ServiceMessage> told = new ArrayList<>(messages.size());
        for (ServiceMessage message : messages) {
            switch (message) {
                case ServiceMessage.Response response -> {
                    ServiceMessage.Response answer = listings.answered(response, rights);
                    if (answer != null) {
                        pendingAudit.answered(answer);
                        told.add(responseFilter.asUserSees(answer, rights));
                    }
                }
                case ServiceMessage.SessionEvent happened -> told.add(responseFilter.asUserSees(happened));
                case ServiceMessage.ReleaseAccepted _ -> told.add(message);
            }
        }
        sender.say(told);
    }

    @Override
    public long unsentBytes() {
        return sink.unsentBytes();
    }

    @Override
    public void end(BackendUnavailableException why, Optional<String> leader) {
        sender.end(why, leader);
        leave();
    }

    /** Ends the connection because the user has lost access. */
    void turnAway(String why) {
        server.ifPresent(ClientConnection::close);
        sender.end(new BackendUnavailableException(why, null), Optional.empty());
        leave();
    }

    @Override
    public void close() {
        sender.close();
        server.ifPresent(ClientConnection::close);
        leave();
    }

    private void leave() {
        if (closed.compareAndSet(false, true)) {
            connectedUser.left(this);
            pendingAudit.end();
        }
    }
}
