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
    private final ConnectedUser entry;
    private final MessageSink sink;
    private final SerialMessageSender mouth;
    private final SessionNamespace naming;
    private final ResponseFilter telling;
    private final FilteredNameListing listings = new FilteredNameListing();
    private final PendingAuditEntries acts;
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
        boolean isWelcome();

        /** Called when the connection has ended. */
        void left(AuthorizedConnection gate);
    }

    AuthorizedConnection(ConnectedUser entry, MessageSink sink) {
        this.entry = entry;
        this.sink = sink;
        mouth = new SerialMessageSender(sink);
        naming = new SessionNamespace(entry.user());
        telling = new ResponseFilter(naming);
        acts = new PendingAuditEntries(entry.user().name(), entry.audit());
    }

    ConnectedUser entry() {
        return entry;
    }

    /** Attaches this connection to the server. */
    void open(ClientConnection clientConnection) {
        acts.connected(clientConnection);
        server = Optional.of(clientConnection);
        if (closed.get()) {
            clientConnection.close();
        }
    }

    // Handles calls from the client.

    @Override
    public void send(List<ServiceCall> calls) {
        UserPermissions rights = entry.rights();
        CommandAuthorizer checks = new CommandAuthorizer(entry.user(), rights);
        List<ServiceCall> passed = new ArrayList<>(calls.size());
        List<ServiceMessage> refused = new ArrayList<>(0);
        for (ServiceCall call : calls) {
            try {
                pass(call, checks, rights, passed);
            } catch (Denied e) {
                entry.audit().denied(entry.user().name(), e.verb(), e.lock());
                refused.add(new ServiceMessage.Failed(call.id(), e.told()));
            } catch (LockException e) {
                refused.add(new ServiceMessage.Failed(call.id(), e));
            }
        }
        mouth.say(refused);
        if (!passed.isEmpty()) {
            server.ifPresent(clientConnection -> clientConnection.send(passed));
        }
    }

    private void pass(ServiceCall call, CommandAuthorizer checks, UserPermissions rights, List<ServiceCall> passed)
            throws Denied {
        if (call instanceof ServiceCall.ExecuteCommand carry) {
            Command command = naming.toTable(carry.command());
            checks.check(command);
            acts.begin(call.id(), command);
            passed.add(new ServiceCall.ExecuteCommand(call.id(), command, carry.mayDefer()));
        } else if (call instanceof ServiceCall.ResumeSession resume) {
            passed.add(new ServiceCall.ResumeSession(call.id(), naming.toTable(resume.session())));
        } else if (call instanceof ServiceCall.InspectLock inspect) {
            checks.require(Permission.INSPECT, inspect.name().value());
            passed.add(call);
        } else if (call instanceof ServiceCall.ListNames list) {
            List<ServiceCall> asked = listings.ask(list, rights);
            passed.addAll(asked);
            if (asked.isEmpty()) {
                mouth.say(List.of(new ServiceMessage.NamesListed(call.id(), List.of())));
            }
        }
    }

    // Handles messages from the server.

    @Override
    public void deliver(List<ServiceMessage> messages) {
        UserPermissions rights = entry.rights();
        List<ServiceMessage> told = new ArrayList<>(messages.size());
        for (ServiceMessage message : messages) {
            ServiceMessage.Response answer =
                    message instanceof ServiceMessage.Response one ? listings.answered(one, rights) : null;
            if (answer != null) {
                acts.answered(answer);
                told.add(telling.asUserSees(answer, rights));
            } else if (message instanceof ServiceMessage.SessionEvent happened) {
                told.add(telling.asUserSees(happened));
            } else if (message instanceof ServiceMessage.ReleaseAccepted) {
                told.add(message);
            }
        }
        mouth.say(told);
    }

    @Override
    public long unsentBytes() {
        return sink.unsentBytes();
    }

    @Override
    public void end(BackendUnavailableException why, Optional<String> leader) {
        mouth.end(why, leader);
        leave();
    }

    /** Ends the connection because the user has lost access. */
    void turnAway(String why) {
        server.ifPresent(ClientConnection::close);
        mouth.end(new BackendUnavailableException(why, null), Optional.empty());
        leave();
    }

    @Override
    public void close() {
        mouth.close();
        server.ifPresent(ClientConnection::close);
        leave();
    }

    private void leave() {
        if (closed.compareAndSet(false, true)) {
            entry.left(this);
            acts.end();
        }
    }
}
