package io.locker.redis;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.HostRotation;
import io.locker.internal.HostRotation.Failure;
import io.locker.redis.RedisConnector.ConnectionRequest;
import io.locker.redis.RedisConnector.Purpose;
import io.locker.redis.RedisReplicaAck.Confirmation;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the server that may change the locks: the only one there is, the primary, or the node that has the slot. */
final class RedisPrimaryFinder {
    /** What a node of a cluster says of a key that it has given to the node to which it moves the slot. */
    static final String ASK = "ASK";

    private static final String IS_REPLICA =
            "The Redis server is a replica; the address must point to the primary. address=";

    private final HostRotation<HostPort> hosts;
    private final RedisAddress location;
    private final RedisKeys keys;
    private final RedisConnector network;
    private final TimeSource time;
    private final Confirmation confirmation;

    RedisPrimaryFinder(
            RedisAddress location, RedisKeys keys, RedisConnector network, Confirmation confirmation, TimeSource time) {
        this.location = location;
        this.keys = keys;
        this.network = network;
        this.confirmation = confirmation;
        this.time = time;
        hosts = new HostRotation<>(location.nodes(), time::nanos);
    }

    /**
     * A connection to the primary.
     *
     * @param wire the connection, which nobody else has
     * @param server what is at its other end
     * @param seal what asks replicas for confirmation on this connection
     */
    record FoundPrimary(RedisConnection wire, RedisServerInfo server, RedisReplicaAck seal) {}

    /** A connection for requests. Looks once, at each address given. */
    FoundPrimary find(long deadline) {
        return find(Purpose.REQUESTS, deadline);
    }

    /** A connection for requests to a server that a Sentinel has just named. */
    FoundPrimary findAt(HostPort primary, long deadline) {
        return follow(primary, request(Purpose.REQUESTS), deadline);
    }

    /** A connection that hears what is published. */
    FoundPrimary findForSubscription(long deadline) {
        return find(Purpose.SUBSCRIPTION, deadline);
    }

    /** Makes the next search try the other hosts first. */
    void reportSilent(HostPort node) {
        hosts.reportSilent(node);
    }

    private FoundPrimary find(Purpose purpose, long deadline) {
        HostRotation.Round<HostPort, BackendUnavailableException> round = hosts.round(deadline);
        while (round.next()) {
            try {
                FoundPrimary found = location.primary() == null
                        ? follow(round.host(), request(purpose), round.deadline())
                        : follow(askSentinel(round.host(), round.deadline()), request(purpose), deadline);
                round.succeeded();
                return found;
            } catch (BackendUnavailableException e) {
                round.failed(e, classify(e));
            }
        }
        throw round.error();
    }

    private static Failure classify(BackendUnavailableException failure) {
        if (!failure.mayPass() || failure.getCause() instanceof RedisErrorReplyException) {
            return Failure.REFUSED;
        }
        return String.valueOf(failure.getMessage()).startsWith(IS_REPLICA) ? Failure.UNSUITABLE : Failure.UNREACHABLE;
    }

    private HostPort askSentinel(HostPort sentinel, long deadline) {
        try (RedisConnection wire = connectToSentinel(sentinel, deadline)) {
            return askSentinel(wire, sentinel, deadline);
        }
    }

    RedisConnection connectToSentinel(HostPort sentinel, long deadline) {
        return network.connect(
                sentinel, new ConnectionRequest(location.sentinelLogin(), 0, Purpose.SENTINEL), deadline);
    }

    /** The server that a Sentinel takes for the primary. */
    HostPort askSentinel(RedisConnection wire, HostPort sentinel, long deadline) {
        String primary = Objects.requireNonNull(location.primary());
        try {
            Object said = wire.ask(
                    new RedisRequest("SENTINEL").add("GET-MASTER-ADDR-BY-NAME").add(primary), deadline);
            if (said instanceof List<?> address && address.size() == 2) {
                return pointedTo(sentinel, text(address.get(0)), text(address.get(1)));
            }
            throw BackendUnavailableException.lasting(
                    "The Sentinel does not monitor a primary with this name. sentinel=" + sentinel + " primary="
                            + primary,
                    null);
        } catch (BrokenConnectionException e) {
            throw RedisErrors.unreachable(e, sentinel);
        } catch (RedisErrorReplyException e) {
            throw RedisErrors.refused(e, sentinel);
        }
    }

    /** Goes to a server, and on to the one it points to if it has not the slot. */
    private FoundPrimary follow(HostPort first, ConnectionRequest request, long deadline) {
        Set<HostPort> seen = new HashSet<>();
        HostPort node = first;
        while (seen.add(node)) {
            RedisConnection wire = network.connect(node, request, deadline);
            boolean found = false;
            try {
                RedisServerInfo server = describe(wire, node, deadline);
                HostPort owner = server.isCluster() ? owner(wire, node, deadline) : node;
                if (!owner.equals(node)) {
                    node = owner;
                    continue;
                }
                if (!server.isPrimary()) {
                    throw new BackendUnavailableException(IS_REPLICA + node, null);
                }
                server.demandNoEviction(location.settings().allowEviction());
                found = true;
                return new FoundPrimary(wire, server, new RedisReplicaAck(wire, confirmation, time));
            } catch (BrokenConnectionException e) {
                throw RedisErrors.unreachable(e, node);
            } catch (RedisErrorReplyException e) {
                throw RedisErrors.refused(e, node);
            } finally {
                if (!found) {
                    wire.close();
                }
            }
        }
        throw new BackendUnavailableException(
                "The cluster nodes redirect to each other because they do not yet agree on the slot's owner. nodes="
                        + seen,
                null);
    }

    /** Only {@code INFO} reveals the eviction policy, so a client that allows eviction can do without it. */
    private RedisServerInfo describe(RedisConnection wire, HostPort node, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        try {
            return RedisServerInfo.of(node, text(wire.ask(new RedisRequest("INFO"), deadline)));
        } catch (RedisErrorReplyException refusal) {
            if (refusal.is("ERR")
                    || (refusal.is("NOPERM") && location.settings().allowEviction())) {
                return RedisServerInfo.of(node, probe(wire, deadline));
            }
            throw refusal;
        }
    }

    /** Returns the lines of {@code INFO} that follow from the reply to a write that changes nothing. */
    private String probe(RedisConnection wire, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        try {
            wire.ask(new RedisRequest("PERSIST").add(keys.revision()), deadline);
            return "";
        } catch (RedisErrorReplyException refusal) {
            if (refusal.is("READONLY")) {
                return "role:slave";
            }
            if (refusal.is("MOVED") || refusal.is(ASK)) {
                return "redis_mode:cluster";
            }
            throw refusal;
        }
    }

    /** The node that has the slot of the keys, as this node believes. */
    private HostPort owner(RedisConnection wire, HostPort node, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        try {
            wire.ask(new RedisRequest("EXISTS").add(keys.revision()), deadline);
            return node;
        } catch (RedisErrorReplyException refusal) {
            if (refusal.is(ASK)) {
                // It has the slot, and has given this key away already.
                return node;
            }
            if (!refusal.is("MOVED")) {
                throw refusal;
            }
            return pointedTo(node, refusal);
        }
    }

    /**
     * A connection to the node that is being given the slot, for requests about keys that have arrived there.
     *
     * @param node the one that was named with {@link #ASK}
     */
    FoundPrimary findReceiver(HostPort node, long deadline) {
        RedisConnection wire =
                network.connect(node, request(Purpose.REQUESTS), deadline).asking();
        boolean found = false;
        try {
            RedisServerInfo server = describe(wire, node, deadline);
            found = true;
            return new FoundPrimary(wire, server, new RedisReplicaAck(wire, confirmation, time));
        } catch (BrokenConnectionException e) {
            throw RedisErrors.unreachable(e, node);
        } catch (RedisErrorReplyException e) {
            throw RedisErrors.refused(e, node);
        } finally {
            if (!found) {
                wire.close();
            }
        }
    }

    private ConnectionRequest request(Purpose purpose) {
        return new ConnectionRequest(location.login(), location.database(), purpose);
    }

    /** The node in a refusal of a cluster: a word, the slot, then its address. */
    static HostPort pointedTo(HostPort by, RedisErrorReplyException refusal) {
        String[] said = refusal.said().split(" ", -1);
        if (said.length != 3) {
            throw RedisErrors.refused(refusal, by);
        }
        int colon = Math.max(said[2].lastIndexOf(':'), 0);
        String host = said[2].substring(0, colon);
        // A node that does not know its own name leaves it out.
        return pointedTo(by, host.isEmpty() ? by.host() : host, said[2].substring(colon + 1));
    }

    /**
     * The server that another one names, which may be badly configured.
     *
     * @throws BackendUnavailableException if it names nothing that can be connected to
     */
    static HostPort pointedTo(HostPort by, String host, String port) {
        String name = host.contains(":") ? "[" + host + "]" : host;
        return HostPort.parse(name + ":" + port, 0)
                .orElseThrow(() -> new BackendUnavailableException(
                        "A Redis server redirected the client to an invalid address; check the addresses that the nodes"
                                + " announce. address="
                                + by + " points at=" + name + ":" + port,
                        null));
    }

    private static String text(@Nullable Object said) {
        return said instanceof byte[] bytes ? RedisKeys.text(bytes) : String.valueOf(said);
    }
}
