package io.locker.internal.hosts;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * A {@link HostRotation} over all IP addresses of some hosts, so that a name with several addresses works like a list
 * of hosts. Java's resolver has no timeout, so each name is resolved on a thread of its own. This class is thread-safe.
 */
public final class AddressRotation {
    /** A look-up that is older than this delays no further caller. */
    private static final long MAX_WAIT = TimeUnit.SECONDS.toNanos(1);

    private final List<HostPort> names;
    private final LongSupplier clock;
    private final Function<HostPort, List<HostAddress>> resolver;
    private final HostRotation<HostAddress> rotation;
    private final Map<HostPort, LookUp> lookUps = new ConcurrentHashMap<>();

    private record LookUp(CompletableFuture<?> done, long startedAt) {}

    /** Creates a rotation that starts in the order of the hosts and of the name server. No I/O. */
    public AddressRotation(List<HostPort> hosts, LongSupplier clock) {
        this(hosts, clock, HostAddress::lookUp);
    }

    /** Creates a rotation with the given replacement for {@link HostAddress#lookUp}. No I/O. */
    public AddressRotation(List<HostPort> hosts, LongSupplier clock, Function<HostPort, List<HostAddress>> resolver) {
        this.clock = clock;
        this.resolver = resolver;
        names = hosts.stream().filter(host -> !HostAddress.isLiteral(host)).toList();
        rotation = new HostRotation<>(hosts.stream().map(HostAddress::of).toList(), clock);
    }

    /** Creates a rotation that spreads clients at random over the addresses of each name. No I/O. */
    public static AddressRotation spreading(List<HostPort> hosts, LongSupplier clock) {
        return new AddressRotation(hosts, clock, host -> {
            List<HostAddress> all = new ArrayList<>(HostAddress.lookUp(host));
            Collections.shuffle(all);
            return all;
        });
    }

    /** Returns the rotation over the addresses that are known. No I/O. */
    public HostRotation<HostAddress> known() {
        return rotation;
    }

    /** Resolves the names again, and starts a pass over their addresses that ends at the deadline. */
    public <E extends Exception> HostRotation.Round<HostAddress, E> round(long deadline) {
        refresh(Duration.ofNanos((deadline - clock.getAsLong()) / 3));
        return rotation.round(deadline);
    }

    /** Resolves the names again, and waits for at most the given time. A late result serves later rounds. */
    public void refresh(Duration maxWait) {
        long now = System.nanoTime();
        for (HostPort name : names) {
            lookUps.compute(name, (same, last) -> last == null || last.done.isDone() ? start(name) : last);
        }
        for (LookUp lookUp : lookUps.values()) {
            long wait = Math.min(maxWait.toNanos(), lookUp.startedAt + MAX_WAIT - now);
            TimeSource.system().await(now + wait, lookUp.done);
        }
    }

    private LookUp start(HostPort name) {
        Runnable update = () -> rotation.replace(address -> address.name().equals(name), resolver.apply(name));
        return new LookUp(
                CompletableFuture.runAsync(update, task -> DaemonThreads.start("locker-dns", task)), System.nanoTime());
    }

    /** Moves the address with this string form to the end, as {@link HostRotation#reportSilent} does. */
    public void reportSilent(String address) {
        rotation.order().stream()
                .filter(known -> known.toString().equals(address))
                .forEach(rotation::reportSilent);
    }
}
