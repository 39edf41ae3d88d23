package io.locker.mongodb;

import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.internal.tls.CertificateExaminer;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.HostPort;
import io.locker.spi.Question;
import io.locker.versioned.VersionedBackend;
import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.Document;

/**
 * Examines MongoDB for {@code locker doctor}. It does not create the collection.
 *
 * <p>It examines the replica set, the journal's setting, Locker's collection and change streams. It does not check a
 * collection's validator, the shards behind a router, or SRV records. A complete report needs {@code replSetGetConfig},
 * {@code replSetGetStatus}, {@code serverStatus}, {@code dbStats} and {@code listCollections}.
 */
final class MongoExaminer {
    private static final String OLDEST_VERSION = "4.4";

    private MongoExaminer() {}

    static void examine(OpenRequest request, Checkup checkup) {
        checkup.claim(Question.RESTART, Question.MEMBER_LOSS, Question.SPACE, Question.DELETION);
        checkup.notExamined(Question.RESTART, "The disk was not examined.");
        checkup.notExamined(Question.DELETION, "The rights of other users were not examined.");
        MongoAddress address = MongoAddress.of(request);
        try (MongoConnection connection = MongoConnection.to(address, request)) {
            BsonDocument hello;
            try {
                hello = connection.readAdmin("hello");
            } finally {
                examineCertificates(address, connection, request, checkup);
            }
            if (hello.getBoolean("secondary", BsonBoolean.FALSE).getValue()) {
                checkup.finding(
                        Check.CONNECTION,
                        "The server is a secondary, which grants no lock.",
                        Guarantee.PROGRESS,
                        "Name several members in the address, or add replicaSet.");
            } else if (hello.containsKey("isreplicaset")) {
                checkup.finding(
                        Check.CONNECTION,
                        "The server belongs to no initiated replica set, so it grants no lock.",
                        Guarantee.PROGRESS,
                        "Run rs.initiate() on it, or rs.add() on the primary.");
            }
            boolean exists = MongoStore.checkCollection(connection);
            checkup.sound(Check.CONNECTION, "The server accepts the login. collection=" + address.namespace());
            String version =
                    connection.readAdmin("buildInfo").getString("version").getValue();
            checkup.version("MongoDB", version, OLDEST_VERSION);
            if (hello.containsKey("setName")) {
                new MongoMembers(address, connection, hello).examine(request, checkup);
                examineJournal(connection, checkup);
                checkup.notExamined(Question.SPACE, "The disks of the secondaries were not examined.");
            } else if (hello.containsKey("msg")) {
                checkup.notChecked(Check.REPLICATION, "A router does not show the members of its shards.");
                checkup.notChecked(Check.DURABILITY, "A router does not show the settings of its shards.");
            } else {
                examineStandalone(connection, checkup);
            }
            if (checkup.isReplica()) {
                return;
            }
            if (exists) {
                new MongoCapacity(connection, checkup).examine(hello);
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
        List<HostPort> servers = connection.servers().stream()
                .map(server -> new HostPort(
                        server.getAddress().getHost(), server.getAddress().getPort()))
                .toList();
        OpenRequest normal = new OpenRequest(address.uri(), request.requestTimeout(), request.time());
        CertificateExaminer.examine(normal, address.tls() != null, servers, checkup);
    }

    /** A member that is started without its replica set claims to be standalone, but keeps the set's configuration. */
    private static void examineStandalone(MongoConnection connection, Checkup checkup) {
        checkup.leaveOpen(Question.MEMBER_LOSS, "The server is standalone, so there is no failover to check.");
        checkup.sound(Check.DURABILITY, "Locker asks the server to journal each write before it responds.");
        BsonArray configs;
        try {
            configs = connection
                    .runner()
                    .read(attempt -> connection.send("local", new Document("find", "system.replset"), attempt))
                    .getDocument("cursor")
                    .getArray("firstBatch");
        } catch (LockException e) {
            checkup.notChecked(
                    Check.REPLICATION,
                    "The server runs alone, but did not show whether it belongs to a replica set. role=clusterMonitor");
            return;
        }
        if (configs.isEmpty()) {
            checkup.sound(Check.REPLICATION, "The server is standalone, so there is no failover.");
        } else {
            checkup.reportReplica(
                    "replicaSet="
                            + configs.getFirst().asDocument().getString("_id").getValue() + " runsAs=standalone",
                    "Restart it with --replSet, and resynchronize it if it has accepted writes. If it has left the"
                            + " replica set for good, drop its database local.");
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
            checkup.sound(Check.DURABILITY, "writeConcernMajorityJournalDefault is true.");
        } else {
            checkup.finding(
                    Check.DURABILITY,
                    "A waiter can see a grant that is not journaled yet, and that a crash of a majority undoes.",
                    Guarantee.DURABLE,
                    "Set writeConcernMajorityJournalDefault to true in the replica set's configuration.");
        }
    }
}
