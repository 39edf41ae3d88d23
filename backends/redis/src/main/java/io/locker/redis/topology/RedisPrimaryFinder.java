package io.locker.redis.topology;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.hosts.HostRotation;
import io.locker.internal.hosts.HostRotation.Failure;
import io.locker.redis.address.RedisAddress;
import io.locker.redis.address.RedisKeys;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.connection.RedisConnection;
import io.locker.redis.connection.RedisConnector;
import io.locker.redis.connection.RedisConnector.ConnectionRequest;
import io.locker.redis.connection.RedisConnector.Purpose;
import io.locker.redis.connection.RedisErrors;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.Utf8;
import io.locker.redis.topology.PrimarySearch.Answer;
import io.locker.redis.topology.PrimarySearch.Candidate;
import io.locker.redis.topology.PrimarySearch.Failed;
import io.locker.redis.topology.PrimarySearch.Found;
import io.locker.redis.topology.PrimarySearch.Referral;
import io.locker.redis.topology.PrimarySearch.Role;
import io.locker.redis.topology.RedisReplicaAck.Confirmation;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the server that may change the locks: a standalone server, the primary, or the node that has the slot.
 *
 * <p>The client speaks RESP 2, which works with every Redis, Valkey and proxy. It queries Sentinels and follows
 * {@code MOVED} itself. A full client for Redis Cluster would add only a list of nodes: all of Locker's keys are in one
 * slot, and {@code WAIT} must use the same connection as the script before it.
 */
public final class RedisPrimaryFinder {
    /** The error code with which a cluster node redirects a request for a key that it has already migrated. */
    static final String ASK = "ASK";

    private final HostRotation<HostPort> hosts;
    private final KnownNodes known;
    private final SearchThrottle throttle;
    private final RedisAddress location;
    private final RedisKeys keys;
    private final RedisConnector network;
    private final TimeSource time;
    private final Confirmation confirmation;
    private final PrimaryComparison comparison;

    public RedisPrimaryFinder(
            RedisAddress location, RedisKeys keys, RedisConnector network, Confirmation confirmation, TimeSource time) {
        this.location = location;
        this.keys = keys;
        this.network = network;
        this.confirmation = confirmation;
        this.time = time;
        hosts = new HostRotation<>(location.nodes(), time::nanos);
        known = new KnownNodes(time);
        comparison = new PrimaryComparison(keys, time);
        throttle = new SearchThrottle(location.login(), time);
    }

    /** Returns a connection for requests. Searches once, unless a search has just failed. */
    public FoundPrimary find(long deadline) {
        return find(Purpose.REQUESTS, deadline);
    }

    /** A connection for requests to a server that a Sentinel has just named. */
    FoundPrimary findAt(HostPort primary, long deadline) {
        FoundPrimary found = search(List.of(new Candidate(primary, Role.SERVER)), Purpose.REQUESTS, deadline);
        throttle.reset();
        return found;
    }

    /** Opens a connection for pub/sub messages. */
    public FoundPrimary findForSubscription(long deadline) {
        return find(Purpose.SUBSCRIPTION, deadline);
    }

    /** Makes the next search try the other hosts first. */
    public void reportSilent(HostPort node) {
        hosts.reportSilent(node);
    }

    /** See {@link KnownNodes#refresh}. */
    void refreshNodes(FoundPrimary found) {
        known.refresh(found);
    }

    /** Returns whether a new connection may log in with other credentials than an old one. */
    boolean loginMayChange() {
        return location.login().source() != null || network.hasCredentialsProvider();
    }

    private FoundPrimary find(Purpose purpose, long deadline) {
        return throttle.run(() -> search(candidates(), purpose, deadline));
    }

    /** The address comes first, so that a client follows a host name that an operator has moved. */
    private List<Candidate> candidates() {
        Role listed = location.primary() == null ? Role.SERVER : Role.SENTINEL;
        List<Candidate> candidates = new ArrayList<>();
        hosts.order().forEach(node -> candidates.add(new Candidate(node, listed)));
        known.nodes().stream()
                .filter(node -> !location.nodes().contains(node))
                .forEach(node -> candidates.add(new Candidate(node, Role.REMEMBERED)));
        return candidates;
    }

    private FoundPrimary search(List<Candidate> candidates, Purpose purpose, long deadline) {
        PrimarySearch search =
                new PrimarySearch(candidates, candidate -> visit(candidate, purpose, deadline), time, deadline);
        FoundPrimary found = search.run();
        search.unhelpful(found.server().node()).forEach(hosts::reportSilent);
        // Sentinels and the nodes of a cluster agree on the primary among themselves.
        if (location.primary() == null
                && !found.server().isCluster()
                && location.nodes().size() > 1) {
            found = compare(found, purpose, deadline);
        }
        if (purpose == Purpose.REQUESTS) {
            known.remember(found, deadline);
        }
        return found;
    }

    private FoundPrimary compare(FoundPrimary found, Purpose purpose, long deadline) {
        FoundPrimary fit = comparison.choose(
                found,
                hosts.order(),
                node -> visit(new Candidate(node, Role.SERVER), purpose, deadline) instanceof Found other
                        ? Optional.of(other.primary())
                        : Optional.empty(),
                deadline);
        hosts.order().stream().filter(node -> !node.equals(fit.server().node())).forEach(hosts::reportSilent);
        return fit;
    }

    private Answer visit(Candidate candidate, Purpose purpose, long deadline) {
        try {
            return candidate.role() == Role.SENTINEL
                    ? new Referral(askSentinel(candidate.node(), deadline))
                    : visitServer(candidate, purpose, deadline);
        } catch (BackendUnavailableException e) {
            boolean refused = !e.mayPass() || e.getCause() instanceof RedisErrorReplyException;
            return new Failed(e, refused ? Failure.REFUSED : Failure.UNREACHABLE);
        }
    }

    private HostPort askSentinel(HostPort sentinel, long deadline) {
        try (RedisConnection wire = connectToSentinel(sentinel, deadline)) {
            return askSentinel(wire, sentinel, deadline);
        }
    }

    public RedisConnection connectToSentinel(HostPort sentinel, long deadline) {
        return network.connect(
                sentinel, new ConnectionRequest(location.sentinelLogin(), 0, Purpose.SENTINEL), deadline);
    }

    /** Asks a Sentinel which server is the primary. */
    public HostPort askSentinel(RedisConnection wire, HostPort sentinel, long deadline) {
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

    private Answer visitServer(Candidate candidate, Purpose purpose, long deadline) {
        return network.connect(
                candidate.node(),
                request(purpose),
                deadline,
                wire -> examineOrClose(candidate, wire, deadline),
                answer -> !(answer instanceof Failed));
    }

    private Answer examineOrClose(Candidate candidate, RedisConnection wire, long deadline) {
        Answer answer = null;
        try {
            answer = examine(candidate, wire, deadline);
            return answer;
        } catch (BrokenConnectionException e) {
            throw RedisErrors.unreachable(e, candidate.node());
        } catch (RedisErrorReplyException e) {
            throw RedisErrors.refused(e, candidate.node());
        } finally {
            if (!(answer instanceof Found)) {
                wire.close();
            }
        }
    }

    private Answer examine(Candidate candidate, RedisConnection wire, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        HostPort node = candidate.node();
        RedisServerInfo server = describe(wire, node, deadline);
        if (candidate.role() == Role.REMEMBERED && !known.recognizes(server, wire, deadline)) {
            return unsuitable("Another Redis server now has the address of a known node. address=" + node);
        }
        HostPort owner = server.isCluster() ? owner(wire, node, deadline) : node;
        if (!owner.equals(node)) {
            return new Referral(owner);
        }
        if (!server.isPrimary()) {
            return unsuitable("The Redis server is a replica; the address must point to the primary. address=" + node);
        }
        server.demandNoEviction(location.settings().allowEviction());
        return new Found(new FoundPrimary(wire, server, new RedisReplicaAck(wire, confirmation, time)));
    }

    private static Failed unsuitable(String message) {
        return new Failed(new BackendUnavailableException(message, null), Failure.UNSUITABLE);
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

    /** Returns the node that owns the slot of the keys, according to this node. */
    private HostPort owner(RedisConnection wire, HostPort node, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        try {
            wire.ask(new RedisRequest("EXISTS").add(keys.revision()), deadline);
            return node;
        } catch (RedisErrorReplyException refusal) {
            if (refusal.is(ASK)) {
                // The node still owns the slot, but has already migrated this key.
                return node;
            }
            if (!refusal.is("MOVED")) {
                throw refusal;
            }
            return pointedTo(node, refusal);
        }
    }

    /**
     * Opens a connection to the node that an {@link #ASK} redirect named. It is importing the slot, and has the keys
     * that have already moved.
     */
    FoundPrimary findReceiver(HostPort node, long deadline) {
        RedisConnection wire = network.connect(node, request(Purpose.REQUESTS), deadline);
        wire.sendAsking();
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

    /** Returns the target of a cluster redirect, which consists of an error code, the slot and an address. */
    public static HostPort pointedTo(HostPort by, RedisErrorReplyException refusal) {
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
     * Returns the address that another, possibly misconfigured, server has named.
     *
     * @throws BackendUnavailableException if the address is invalid
     */
    public static HostPort pointedTo(HostPort by, String host, String port) {
        return KnownNodes.address(host, port)
                .orElseThrow(() -> new BackendUnavailableException(
                        "A Redis server redirected the client to an invalid address; check the addresses that the nodes"
                                + " announce. address="
                                + by + " points at=" + host + ":" + port,
                        null));
    }

    private static String text(@Nullable Object said) {
        return said instanceof byte[] bytes ? Utf8.text(bytes) : String.valueOf(said);
    }
}
