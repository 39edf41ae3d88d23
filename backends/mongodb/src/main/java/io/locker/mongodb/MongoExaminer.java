package io.locker.mongodb;

import io.locker.api.NotPermittedException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.HostPort;
import io.locker.versioned.StoreTls;
import io.locker.versioned.VersionedBackend;
import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;

/** Examines MongoDB for {@code locker doctor}. It does not create the collection. */
final class MongoExaminer {
    private static final String OLDEST_VERSION = "4.4";

    private MongoExaminer() {}

    static void examine(OpenRequest request, Checkup checkup) {
        MongoAddress address = MongoAddress.of(request);
        try (MongoConnection connection = MongoConnection.to(address, request)) {
            BsonDocument hello;
            try {
                hello = connection.readAdmin("hello");
            } finally {
                examineCertificates(address, connection, request, checkup);
            }
            boolean exists = MongoStore.checkCollection(connection);
            checkup.sound(Check.CONNECTION, "The server accepts the login. collection=" + address.namespace());
            String version =
                    connection.readAdmin("buildInfo").getString("version").getValue();
            checkup.version("MongoDB", version, OLDEST_VERSION);
            if (hello.containsKey("setName")) {
                examineMembers(hello, connection.servers().size(), checkup);
                examineJournal(connection, checkup);
            } else if (hello.containsKey("msg")) {
                checkup.notChecked(Check.REPLICATION, "A router does not show the members of its shards.");
                checkup.notChecked(Check.DURABILITY, "A router does not show the settings of its shards.");
            } else {
                checkup.sound(Check.REPLICATION, "The server is standalone, so there is no failover.");
                checkup.sound(Check.DURABILITY, "Each write waits for the journal.");
            }
            if (exists) {
                try (MongoStore store = MongoStore.open(connection, request, true)) {
                    VersionedBackend.examine(store, request, checkup);
                }
            } else {
                checkup.reportNotSetUp();
                checkup.notChecked(Check.RIGHTS, "A write would create the collection, which does not exist yet.");
            }
        }
    }

    private static void examineCertificates(
            MongoAddress address, MongoConnection connection, OpenRequest request, Checkup checkup) {
        if (address.tls() != null) {
            List<HostPort> servers = connection.servers().stream()
                    .map(server -> new HostPort(
                            server.getAddress().getHost(), server.getAddress().getPort()))
                    .toList();
            StoreTls.examine(
                    new OpenRequest(address.uri(), request.requestTimeout(), request.time()), servers, checkup);
        }
    }

    private static void examineMembers(BsonDocument hello, int knownServers, Checkup checkup) {
        int members = hello.getArray("hosts", new BsonArray()).size()
                + hello.getArray("passives", new BsonArray()).size();
        int arbiters = hello.getArray("arbiters", new BsonArray()).size();
        String name = hello.getString("setName").getValue();
        String fields = " replicaSet=" + name + " members=" + members + " arbiters=" + arbiters;
        if (members > 1 && knownServers == 1) {
            checkup.finding(
                    Check.REPLICATION,
                    "The client uses only the member in the address, and will not follow a failover." + fields,
                    Guarantee.PROGRESS,
                    "Name several members in the address, or add replicaSet=" + name + ".");
        } else if (arbiters > 0 && members - 1 <= (members + arbiters) / 2) {
            checkup.finding(
                    Check.REPLICATION,
                    "An arbiter confirms no write, so the loss of one other member stops all locks." + fields,
                    Guarantee.PROGRESS,
                    "Replace the arbiter with a member that stores data.");
        } else {
            checkup.sound(Check.REPLICATION, "Each write waits for a majority of the members." + fields);
        }
    }

    private static void examineJournal(MongoConnection connection, Checkup checkup) {
        BsonDocument config;
        try {
            config = connection.readAdmin("replSetGetConfig").getDocument("config");
        } catch (NotPermittedException e) {
            checkup.notChecked(
                    Check.DURABILITY,
                    "The user may not read writeConcernMajorityJournalDefault. privilege=replSetGetConfig");
            return;
        }
        if (config.getBoolean("writeConcernMajorityJournalDefault", BsonBoolean.TRUE)
                .getValue()) {
            checkup.sound(Check.DURABILITY, "A write is confirmed and visible once a majority has journaled it.");
        } else {
            checkup.finding(
                    Check.DURABILITY,
                    "A waiter can see a grant that is not journaled yet, and that a crash of a majority undoes.",
                    Guarantee.DURABLE,
                    "Set writeConcernMajorityJournalDefault to true in the replica set's configuration.");
        }
    }
}
