package io.locker.mongodb;

import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.connection.ServerDescription;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.versioned.StorePassword;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The origin of the driver's client: an address, or the application. */
interface MongoClientSource {

    /** Reads the password for the next login; null if there is none, or it is the application's concern. */
    default @Nullable String password() {
        return null;
    }

    /** Returns what to add to the message of a refused login. */
    default String loginHint() {
        return "";
    }

    /** Returns the fields of an error message if all these servers are known to be outside the required replica set. */
    default Optional<String> replicaSetMismatch(List<ServerDescription> servers) {
        return Optional.empty();
    }

    /** Returns a client that logs in with the password. Only one thread at a time may call this method. */
    MongoClient client(@Nullable String password);

    /** Closes the client in the background, unless it is the application's. */
    default void disconnect() {}

    /** Creates clients for an address. A client keeps its password and certificates, so a change replaces it. */
    final class Owned implements MongoClientSource {
        private final MongoAddress address;
        private final Duration timeout;
        private final AtomicReference<@Nullable MongoClient> current = new AtomicReference<>();
        private @Nullable String currentPassword;
        private @Nullable SSLContext currentContext;
        private volatile ReplicaSetCheck replicaSet = new ReplicaSetCheck(null);

        Owned(MongoAddress address, Duration timeout) {
            this.address = address;
            this.timeout = timeout;
        }

        @Override
        public @Nullable String password() {
            return address.authority().password().map(StorePassword::read).orElse(null);
        }

        @Override
        public String loginHint() {
            return address.authority().password().map(StorePassword::hint).orElse("");
        }

        @Override
        public Optional<String> replicaSetMismatch(List<ServerDescription> servers) {
            return replicaSet.mismatch(servers);
        }

        @Override
        public MongoClient client(@Nullable String password) {
            SSLContext context = address.tls() == null ? null : address.tls().context();
            MongoClient client = current.get();
            if (client == null
                    || !Objects.equals(password, currentPassword)
                    || !Objects.equals(context, currentContext)) {
                disconnect();
                MongoClientSettings settings = address.settings(password, context, timeout);
                ReplicaSetCheck check =
                        new ReplicaSetCheck(settings.getClusterSettings().getRequiredReplicaSetName());
                client = MongoClients.create(MongoAddressRotation.addTo(settings, timeout)
                        .applyToServerSettings(server -> server.addServerListener(check))
                        .build());
                replicaSet = check;
                currentPassword = password;
                currentContext = context;
                current.set(client);
            }
            return client;
        }

        @Override
        public void disconnect() {
            MongoClient client = current.getAndSet(null);
            if (client != null) {
                // Closing ends the driver's sessions on the server, which may not respond.
                DaemonThreads.start("locker-mongodb-close", client::close);
            }
        }
    }
}
