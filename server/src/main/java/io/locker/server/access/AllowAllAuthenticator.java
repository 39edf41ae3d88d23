package io.locker.server.access;

import io.locker.api.BackendUnavailableException;
import io.locker.server.engine.ClientConnection;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.server.engine.MessageSink;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import java.util.List;
import java.util.Optional;

/** Admits every client and permits everything, but still audits actions on other clients' holds. */
final class AllowAllAuthenticator implements ClientAuthenticator {
    private final ConnectionAcceptor server;
    private final Audit audit;
    private final ConnectionAcceptor everybody = this::connect;

    AllowAllAuthenticator(ConnectionAcceptor server, Audit audit) {
        this.server = server;
        this.audit = audit;
    }

    @Override
    public ConnectionAcceptor admit(Credentials credentials) {
        return everybody;
    }

    private ClientConnection connect(MessageSink sink) {
        PendingAuditEntries acts = new PendingAuditEntries("", audit);
        ClientConnection clientConnection = server.connect(new AuditedMessageSink(sink, acts));
        acts.connected(clientConnection);
        return new AuditedConnection(clientConnection, acts);
    }

    @Override
    public Optional<UserRights> rightsOf(Credentials credentials) {
        return Optional.empty();
    }

    @Override
    public Administrator requireAdministrator(Credentials credentials) {
        return new Administrator("", audit);
    }

    private record AuditedConnection(ClientConnection server, PendingAuditEntries acts) implements ClientConnection {
        @Override
        public void send(List<ServiceCall> calls) {
            for (ServiceCall call : calls) {
                if (call instanceof ServiceCall.ExecuteCommand carry) {
                    acts.begin(call.id(), carry.command());
                }
            }
            server.send(calls);
        }

        @Override
        public void close() {
            server.close();
            acts.end();
        }
    }

    private record AuditedMessageSink(MessageSink client, PendingAuditEntries acts) implements MessageSink {
        @Override
        public void deliver(List<ServiceMessage> messages) {
            for (ServiceMessage message : messages) {
                if (message instanceof ServiceMessage.Response answer) {
                    acts.answered(answer);
                }
            }
            client.deliver(messages);
        }

        @Override
        public long unsentBytes() {
            return client.unsentBytes();
        }

        @Override
        public void end(BackendUnavailableException why, Optional<String> leader) {
            client.end(why, leader);
            acts.end();
        }
    }
}
