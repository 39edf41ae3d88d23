package io.locker.internal.hosts;

import io.locker.api.LockException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.HostPort;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the hosts of an address are separate servers, each of which would grant the same lock. It compares
 * what the hosts report about themselves, and writes nothing.
 *
 * @param <H> the type of a host, whose string form may be logged
 * @param identity asks a host for a text that is the same for all hosts that share their locks. It returns nothing, or
 *     throws a {@link LockException}, if the host grants no locks or does not say.
 * @param addresses returns the host at each of its IP addresses; null if each host is asked only once
 */
public record SeparateServers<H>(
        List<H> hosts,
        Function<H, Optional<String>> identity,
        @Nullable Function<H, List<H>> addresses) {
    /** What an operator can do about such an address. */
    public static final String FIX = "Name only the members of one cluster, or one primary and its read-only replicas.";

    private static final System.Logger LOG = System.getLogger("io.locker.internal.SeparateServers");
    private static final String PROBLEM =
            "The hosts of the address are separate servers, so clients can hold the same lock through different ones";

    /** Creates a check that asks each host once. */
    public SeparateServers(List<H> hosts, Function<H, Optional<String>> identity) {
        this(hosts, identity, null);
    }

    /** Creates a check that asks each IP address of each host. No I/O. */
    public static SeparateServers<HostAddress> atEachAddress(
            List<HostPort> hosts, Function<HostAddress, Optional<String>> identity) {
        return new SeparateServers<>(
                hosts.stream().map(HostAddress::of).toList(),
                identity,
                hosts.stream().allMatch(HostAddress::isLiteral) ? null : host -> HostAddress.lookUp(host.name()));
    }

    /** Logs a warning if the hosts are separate. It asks them on another thread, because some may be down. */
    public void warnInBackground() {
        if (hosts.size() > 1 || addresses != null) {
            DaemonThreads.start(
                    "locker-host-check",
                    () -> find().ifPresent(separate -> LOG.log(
                            Level.WARNING,
                            PROBLEM + "; correct the address, and run locker doctor. hosts=" + separate)));
        }
    }

    /** Records a finding if the hosts are separate. */
    public void examine(Checkup checkup) {
        find().ifPresent(separate ->
                checkup.finding(Check.EXCLUSION, PROBLEM + ". hosts=" + separate, Guarantee.LINEARIZABLE, FIX));
    }

    /** Asks twice, because a failover between two questions also gives two identities. */
    private Optional<List<H>> find() {
        List<H> all = addresses == null
                ? hosts
                : hosts.stream().map(addresses).flatMap(List::stream).toList();
        return all.size() > 1 && survey(all).size() > 1
                ? Optional.of(survey(all)).filter(separate -> separate.size() > 1)
                : Optional.empty();
    }

    /** Returns one host for each identity. */
    private List<H> survey(List<H> all) {
        Map<String, H> servers = new LinkedHashMap<>();
        for (H host : all) {
            try {
                identity.apply(host).ifPresent(server -> servers.putIfAbsent(server, host));
            } catch (LockException e) {
                // A host that cannot be used grants no lock.
            }
        }
        return List.copyOf(servers.values());
    }
}
