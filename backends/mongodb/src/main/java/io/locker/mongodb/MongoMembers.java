package io.locker.mongodb;

import com.mongodb.ServerAddress;
import com.mongodb.connection.ServerDescription;
import io.locker.api.LockException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.hosts.Voters;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.HostPort;
import io.locker.spi.Question;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** Examines the members of a replica set, as the driver sees them and, if the user may ask, as the primary does. */
final class MongoMembers {
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Set<String> WORKING = Set.of("PRIMARY", "SECONDARY", "ARBITER");

    private final MongoAddress address;
    private final MongoConnection connection;
    private final BsonDocument hello;

    MongoMembers(MongoAddress address, MongoConnection connection, BsonDocument hello) {
        this.address = address;
        this.connection = connection;
        this.hello = hello;
    }

    void examine(OpenRequest request, Checkup checkup) {
        Set<String> down = new TreeSet<>(downForDriver(request));
        Optional<BsonDocument> status = read("replSetGetStatus");
        status.ifPresent(known -> down.addAll(downForPrimary(known)));
        Optional<Voters> voters = status.flatMap(known -> read("replSetGetConfig")
                .map(response -> new MongoVoters(response.getDocument("config"), known).count(addressed())));
        examineOutsiders(down, request, checkup);
        int members = count("hosts") + count("passives");
        int arbiters = count("arbiters");
        String name = hello.getString("setName").getValue();
        String fields = " replicaSet=" + name + " members=" + members + " arbiters=" + arbiters;
        checkup.membersDown(List.copyOf(down));
        if (members > 1 && address.isDirect()) {
            checkup.finding(
                    Check.REPLICATION,
                    "The client uses only the member in the address, and will not follow a failover." + fields,
                    Guarantee.PROGRESS,
                    "Name several members in the address, or add replicaSet=" + name + ".");
        } else if (voters.isEmpty() && arbiters > 0 && members - 1 <= (members + arbiters) / 2) {
            checkup.finding(
                    Check.REPLICATION,
                    "An arbiter confirms no write, so the loss of one other member stops all locks." + fields,
                    Guarantee.PROGRESS,
                    "Replace the arbiter with a member that stores data.");
        } else if (count("hosts") == 1
                && (members > 1 || voters.map(Voters::count).orElse(1) > 1 + arbiters)) {
            checkup.finding(
                    Check.REPLICATION,
                    "Only one member can become primary, so no failover is possible." + fields,
                    Guarantee.PROGRESS,
                    "Give a secondary a vote and a priority above 0.");
        } else if (down.isEmpty() && voters.isPresent()) {
            voters.get().examine(checkup);
        } else if (down.isEmpty()) {
            checkup.sound(Check.REPLICATION, "The members that clients can see are running." + fields);
            checkup.leaveOpen(
                    Question.MEMBER_LOSS,
                    "The primary did not report its votes, delays and hidden members. privilege="
                            + (status.isEmpty() ? "replSetGetStatus" : "replSetGetConfig"));
        }
    }

    /** Counts the members that the driver has reached, and to which a host of the address leads. */
    private int addressed() {
        if (address.uri().scheme().equals("mongodb+srv")) {
            return Voters.BY_SRV;
        }
        List<InetSocketAddress> seeds = address.authority().hosts(ServerAddress.defaultPort()).stream()
                .flatMap(MongoMembers::resolve)
                .toList();
        return (int) connection.servers().stream()
                .filter(ServerDescription::isOk)
                .map(ServerDescription::getAddress)
                .filter(member -> resolve(new HostPort(member.getHost(), member.getPort()))
                        .anyMatch(seeds::contains))
                .count();
    }

    private static Stream<InetSocketAddress> resolve(HostPort host) {
        return HostAddress.lookUp(host).stream().map(HostAddress::socketAddress);
    }

    private int count(String role) {
        return hello.getArray(role, new BsonArray()).size();
    }

    /** The driver contacts each member in the background. Clients need no route to an arbiter. */
    private List<String> downForDriver(OpenRequest request) {
        long deadline = request.time().nanos() + request.requestTimeout().toNanos();
        while (dataMembers().anyMatch(server -> !server.isOk() && server.getException() == null)
                && request.time().nanos() - deadline < 0) {
            Uninterruptibly.pause(request.time(), POLL.toNanos());
        }
        List<ServerDescription> known = dataMembers().toList();
        List<ServerAddress> working = known.stream()
                .filter(server -> server.isPrimary() || server.isSecondary())
                .map(ServerDescription::getAddress)
                .toList();
        // The driver forgets a member that responds from outside the replica set.
        Stream<ServerAddress> expected = address.isDirect()
                ? known.stream().map(ServerDescription::getAddress)
                : Stream.concat(listed("hosts"), listed("passives"));
        return expected.filter(member -> !working.contains(member))
                .map(ServerAddress::toString)
                .toList();
    }

    /** Asks each member that seems to be down, unless the driver has failed to reach it. */
    private void examineOutsiders(Set<String> down, OpenRequest request, Checkup checkup) {
        Set<String> suspects = new TreeSet<>(address.isDirect() ? Set.of() : down);
        connection.servers().stream()
                .filter(server -> server.getException() != null)
                .forEach(server -> suspects.remove(server.getAddress().toString()));
        suspects.removeIf(member -> !isStandalone(member, request));
        if (!suspects.isEmpty()) {
            checkup.finding(
                    Check.EXCLUSION,
                    "A member runs without its replica set, and grants separate locks to a client that names only this"
                            + " member. members=" + suspects,
                    Guarantee.LINEARIZABLE,
                    "Restart it with --replSet, and resynchronize it if it has accepted writes.");
        }
    }

    private boolean isStandalone(String member, OpenRequest request) {
        try (MongoConnection direct = MongoConnection.to(address.ofMember(member, request), request)) {
            BsonDocument response = direct.readAdmin("hello");
            return !response.containsKey("setName") && !response.containsKey("isreplicaset");
        } catch (LockException | IllegalArgumentException e) {
            return false;
        }
    }

    private Stream<ServerAddress> listed(String role) {
        return hello.getArray(role, new BsonArray()).stream()
                .map(host -> new ServerAddress(host.asString().getValue()));
    }

    private Stream<ServerDescription> dataMembers() {
        List<ServerAddress> arbiters = listed("arbiters").toList();
        return connection.servers().stream().filter(server -> !arbiters.contains(server.getAddress()));
    }

    private Optional<BsonDocument> read(String command) {
        try {
            return Optional.of(connection.readAdmin(command));
        } catch (LockException e) {
            return Optional.empty();
        }
    }

    private static List<String> downForPrimary(BsonDocument status) {
        return status.getArray("members", new BsonArray()).stream()
                .map(BsonValue::asDocument)
                .filter(member -> !WORKING.contains(member.getString("stateStr").getValue()))
                .map(member -> member.getString("name").getValue())
                .toList();
    }
}
