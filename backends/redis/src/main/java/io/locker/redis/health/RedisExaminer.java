package io.locker.redis.health;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.hosts.SeparateServers;
import io.locker.internal.hosts.SilentHosts;
import io.locker.internal.tls.CertificateExaminer;
import io.locker.redis.address.RedisAddress;
import io.locker.redis.address.RedisAddress.Settings;
import io.locker.redis.address.RedisKeys;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.connection.ConnectionOverrides;
import io.locker.redis.connection.RedisConnector;
import io.locker.redis.connection.RedisErrors;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.store.RedisBackend;
import io.locker.redis.store.RedisSubscription;
import io.locker.redis.store.RedisSubscription.Kind;
import io.locker.redis.store.RedisSubscription.PublishedMessage;
import io.locker.redis.topology.FoundPrimary;
import io.locker.redis.topology.RedisPrimaryFinder;
import io.locker.redis.topology.RedisReplicaAck.Confirmation;
import io.locker.redis.topology.RedisServerInfo;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.HostPort;
import io.locker.spi.Question;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Examines the primary for {@code locker doctor}. It creates no key.
 *
 * <p>It examines persistence, eviction, pub/sub, and whether a failover would be safe and fast enough for the default
 * lease. It does not check the disk, the configuration file, the limit on a request's size, or the machine's free
 * memory. A complete report needs {@code CONFIG GET}, {@code INFO}, {@code CLUSTER NODES} and the Sentinels' commands.
 */
public final class RedisExaminer {
    private static final String DURABLE_SETTINGS =
            "Set appendonly yes, appendfsync always and no-appendfsync-on-rewrite no, or protect the resource with a"
                    + " guard.";

    private final OpenRequest request;
    private final Settings settings;
    private final RedisKeys keys;
    private final FoundPrimary primary;
    private final Checkup checkup;
    private final PauseExaminer pause;

    private RedisExaminer(OpenRequest request, Settings settings, FoundPrimary primary, Checkup checkup) {
        this.request = request;
        this.settings = settings;
        keys = new RedisKeys(settings.keyPrefix(), settings.prefix());
        this.primary = primary;
        this.checkup = checkup;
        pause = new PauseExaminer(primary.server(), settings.maxGrantPause(), checkup);
    }

    public static void examine(OpenRequest request, Checkup checkup) {
        checkup.claim(Question.RESTART, Question.SPACE, Question.DELETION);
        RedisAddress address = RedisAddress.of(request.uri(), PasswordSource.of(request));
        Duration timeout = request.requestTimeout();
        CertificateExaminer.examine(request, address.tls() != null, address.nodes(), checkup);
        Settings settings = address.settings();
        try (RedisConnector network = new RedisConnector(address.tls(), ConnectionOverrides.NONE, request.time())) {
            RedisPrimaryFinder finder = finder(relaxed(address, address.nodes(), true), network, request);
            FoundPrimary primary = finder.find(request.time().nanos() + timeout.toNanos());
            RedisExaminer examiner = new RedisExaminer(request, settings, primary, checkup);
            examiner.examine(finder);
            if (!checkup.isReplica()) {
                examiner.rehearse(address);
            }
            primaries(address, request, primary.server()).examine(checkup);
            examiner.examineMembers(address, finder);
            FailoverExaminer failover =
                    new FailoverExaminer(request, primary.server().node(), checkup);
            if (address.primary() != null) {
                failover.examineSentinels(finder, address.nodes(), address.primary());
            } else if (primary.server().isCluster()) {
                failover.examineCluster(examiner.setting(FailoverExaminer.NODE_TIMEOUT), examiner::askIfAllowed);
            }
        }
    }

    /** Identifies the primary to which each host leads by its run ID. The known one needs no second connection. */
    public static SeparateServers<HostPort> primaries(
            RedisAddress address, OpenRequest request, RedisServerInfo known) {
        return new SeparateServers<>(address.nodes(), node -> {
            if (node.equals(known.node())) {
                return known.runId();
            }
            try (RedisConnector network = new RedisConnector(address.tls(), ConnectionOverrides.NONE, request.time())) {
                FoundPrimary found = finder(relaxed(address, List.of(node), true), network, request)
                        .find(request.time().nanos() + request.requestTimeout().toNanos());
                return found.server().runId();
            }
        });
    }

    private static RedisPrimaryFinder finder(RedisAddress address, RedisConnector network, OpenRequest request) {
        return new RedisPrimaryFinder(
                address,
                new RedisKeys(address.settings().keyPrefix(), address.settings().prefix()),
                network,
                new Confirmation(0, request.requestTimeout()),
                request.time());
    }

    /** A client refuses a server that evicts or lacks replicas, which would hide all other findings. */
    private static RedisAddress relaxed(RedisAddress address, List<HostPort> nodes, boolean allowEviction) {
        Settings given = address.settings();
        return new RedisAddress(
                nodes,
                address.login(),
                address.primary(),
                address.sentinelLogin(),
                address.tls(),
                address.database(),
                new Settings(
                        given.keyPrefix(),
                        given.prefix(),
                        0,
                        given.confirmWithin(),
                        allowEviction,
                        given.maxGrantPause()));
    }

    /**
     * Reads a lock as a client does. That runs a script, checks that the server accepts writes, and shows any pause. If
     * the store is set up, the trial with a lock reports a failure.
     */
    private void rehearse(RedisAddress address) {
        // Eviction is a finding of its own, unless the server hides its policy.
        boolean allowEviction =
                settings.allowEviction() || !fact("maxmemory_policy").isEmpty();
        try (RedisBackend backend = RedisBackend.open(
                relaxed(address, address.nodes(), allowEviction),
                ConnectionOverrides.NONE,
                request.requestTimeout(),
                request.time())) {
            pause.examine(backend.read(new LockName("locker-doctor")));
        } catch (LockException e) {
            if (checkup.isSetUp()) {
                return;
            }
            checkup.finding(
                    Check.RIGHTS,
                    String.valueOf(e.getMessage()),
                    Guarantee.PROGRESS,
                    "Grant the commands that the backend's documentation lists, and let the server accept writes.");
        }
    }

    private void examine(RedisPrimaryFinder finder) {
        checkup.sound(
                Check.CONNECTION,
                "The primary accepts the login. server=" + primary.server().node());
        examineRole();
        if (fact("redis_version").isEmpty()) {
            List.of(Check.VERSION, Check.DURABILITY, Check.REPLICATION, Check.CAPACITY)
                    .forEach(check -> checkup.notChecked(check, "Redis does not allow this user to run INFO."));
        } else {
            boolean isValkey = !fact("valkey_version").isEmpty();
            checkup.version(isValkey ? "Valkey" : "Redis", fact(isValkey ? "valkey_version" : "redis_version"), "");
            examineDurability();
            examineReplication();
            RedisCapacity capacity = new RedisCapacity(primary.server(), checkup);
            capacity.examine(fact("maxclients").isEmpty() ? setting("maxclients") : fact("maxclients"));
        }
        pause.examineIdentity();
        examineClock();
        try (RedisSubscription subscription = new RedisSubscription(finder.findForSubscription(deadline()))) {
            examineWakeUps(subscription);
        }
        if (askIfAllowed(new RedisRequest("EXISTS").add(keys.revision()))
                .filter(reply -> reply.isNumber(0))
                .isPresent()) {
            checkup.reportNotSetUp();
        }
    }

    /** Without INFO, a client takes a writable replica for the primary. Every user may send HELLO. */
    private void examineRole() {
        String role = fact("role").isEmpty() ? roleInGreeting() : fact("role");
        if (role.contains("replica") || role.equals("slave")) {
            checkup.reportReplica("role=" + role, "Name the primary in the address, and set replica-read-only yes.");
        }
    }

    private String roleInGreeting() {
        RedisReply greeting = askIfAllowed(new RedisRequest("HELLO", "2"))
                .filter(RedisReply::isList)
                .orElse(null);
        for (int i = 0; greeting != null && i + 1 < greeting.list().size(); i += 2) {
            if (greeting.at(i).text().equals("role")) {
                return greeting.at(i + 1).text();
            }
        }
        return "";
    }

    private void examineMembers(RedisAddress address, RedisPrimaryFinder finder) {
        Set<String> down = new TreeSet<>(SilentHosts.among(address.nodes(), request.requestTimeout()));
        if (address.primary() != null) {
            for (HostPort sentinel : address.nodes()) {
                down.addAll(RedisMembers.downForSentinel(finder, sentinel, address.primary(), deadline()));
            }
        } else if (primary.server().isCluster()) {
            askIfAllowed(new RedisRequest("CLUSTER", "NODES"))
                    .ifPresent(nodes -> down.addAll(new ClusterNodes(nodes.text()).down()));
        }
        checkup.membersDown(List.copyOf(down));
        checkup.leaveOpen(
                Question.MEMBER_LOSS,
                settings.replicas() == 0
                        ? "No grant waits for a replica, so there is no safe failover to check."
                        : "A grant waits for every replica, so acquires fail without one; no failover was tried.");
    }

    private void examineDurability() {
        if (fact("aof_enabled").equals("0")) {
            checkup.finding(
                    Check.DURABILITY,
                    "Redis has no append-only file, so a restart can undo a grant." + pause.consequence()
                            + " appendonly=no",
                    Guarantee.DURABLE,
                    DURABLE_SETTINGS);
            return;
        }
        String sync = setting("appendfsync");
        String skips = setting("no-appendfsync-on-rewrite");
        String fields = " appendfsync=" + sync + " no-appendfsync-on-rewrite=" + skips;
        if (sync.isEmpty() || skips.isEmpty() || !primary.server().writesLog()) {
            checkup.notChecked(
                    Check.DURABILITY,
                    "Redis does not report whether it syncs writes to disk; this check requires CONFIG GET and INFO"
                            + " persistence.");
        } else if (sync.equals("always") && skips.equals("no")) {
            checkup.sound(
                    Check.DURABILITY, "appendonly is yes, appendfsync is always, and no-appendfsync-on-rewrite is no.");
            checkup.notExamined(
                    Question.RESTART,
                    "The disk was not examined, nor whether the configuration file has the same settings.");
        } else {
            checkup.finding(
                    Check.DURABILITY,
                    "Redis responds before a grant is on disk, so a power failure, or a crash while the disk is slow,"
                            + " can undo the grant." + pause.consequence() + fields,
                    Guarantee.DURABLE,
                    DURABLE_SETTINGS);
        }
    }

    private void examineReplication() {
        long replicas = number("connected_slaves");
        List<String> behind = RedisMembers.notConfirming(primary.server().facts());
        String fields = " replicas=" + replicas + " wait=" + settings.replicas();
        if (replicas < 0) {
            checkup.notChecked(Check.REPLICATION, "Redis does not report its replicas.");
        } else if (settings.replicas() < replicas) {
            checkup.finding(
                    Check.REPLICATION,
                    "A grant does not wait for all replicas, so a failover can undo it." + pause.consequence() + fields,
                    Guarantee.LINEARIZABLE,
                    "Add wait=" + replicas + " to the address, or protect the resource with a guard.");
        } else if (settings.replicas() > replicas) {
            checkup.finding(
                    Check.REPLICATION,
                    "A grant waits for more replicas than are connected, so every acquire fails." + fields,
                    Guarantee.PROGRESS,
                    "Start the missing replicas, or lower wait in the address.");
        } else if (!behind.isEmpty()) {
            checkup.finding(
                    Check.REPLICATION,
                    "A grant waits for replicas that confirm no writes." + fields + " notConfirming=" + behind,
                    Guarantee.PROGRESS,
                    "Let these replicas finish their synchronization, or restart them.");
        } else {
            checkup.sound(
                    Check.REPLICATION,
                    replicas == 0
                            ? "No replica is connected."
                            : "Each connected replica is online, and a grant waits for all." + fields);
        }
    }

    private void examineClock() {
        if (askIfAllowed(new RedisRequest("TIME")).isEmpty()) {
            checkup.notChecked(Check.CLOCK, "Redis does not allow this user to run TIME.");
        } else {
            checkup.clock(this::serverTime, Guarantee.TOKENS_INCREASE);
        }
    }

    private Instant serverTime() {
        try {
            RedisReply time = ask(new RedisRequest("TIME"));
            return Instant.ofEpochSecond(
                    Long.parseLong(time.at(0).text()), Long.parseLong(time.at(1).text()) * 1_000);
        } catch (RedisErrorReplyException e) {
            throw RedisErrors.refused(e, primary.server().node());
        }
    }

    private void examineWakeUps(RedisSubscription subscription) {
        String channel = keys.channel("doctor-" + UUID.randomUUID());
        String failure;
        try {
            subscription.subscribe(channel);
            failure = awaitMessage(subscription, Kind.SUBSCRIBED);
            if (failure.isEmpty()) {
                String publish = primary.server().hasShardedChannels() ? "SPUBLISH" : "PUBLISH";
                ask(new RedisRequest(publish, channel, "doctor"));
                failure = awaitMessage(subscription, Kind.MESSAGE);
            }
        } catch (RedisErrorReplyException e) {
            failure = e.said();
        }
        if (failure.isEmpty()) {
            checkup.sound(Check.WAKE_UPS, "A published message reached its subscriber.");
        } else {
            checkup.finding(
                    Check.WAKE_UPS,
                    "A published message did not reach its subscriber. detail=" + failure,
                    Guarantee.PROMPT_WAKE_UP,
                    "Let this user publish and subscribe on " + keys.channels()
                            + "*, and make sure that any proxy supports pub/sub.");
        }
    }

    /** Waits for a message, and returns a description of the failure; empty if the expected message came. */
    private String awaitMessage(RedisSubscription subscription, Kind expected) {
        PublishedMessage message = subscription.next(request.requestTimeout().toMillis());
        if (message != null && message.kind() == expected) {
            return "";
        }
        return message == null || message.text().isEmpty() ? "no message within the request timeout" : message.text();
    }

    private String fact(String name) {
        return primary.server().facts().getOrDefault(name, "");
    }

    /** Returns a number from INFO; -1 if there is none. */
    private long number(String name) {
        return RedisMembers.number(fact(name));
    }

    /** Returns a setting; empty if the server does not reveal it. */
    private String setting(String name) {
        return askIfAllowed(new RedisRequest("CONFIG", "GET", name))
                .filter(reply -> reply.isList() && reply.list().size() == 2)
                .map(reply -> reply.at(1).text())
                .orElse("");
    }

    private Optional<RedisReply> askIfAllowed(RedisRequest command) {
        try {
            return Optional.of(ask(command));
        } catch (RedisErrorReplyException refused) {
            return Optional.empty();
        }
    }

    private RedisReply ask(RedisRequest command) throws RedisErrorReplyException {
        try {
            return new RedisReply(primary.wire().ask(command, deadline()));
        } catch (BrokenConnectionException e) {
            throw RedisErrors.unreachable(e, primary.server().node());
        }
    }

    private long deadline() {
        return request.time().nanos() + request.requestTimeout().toNanos();
    }
}
