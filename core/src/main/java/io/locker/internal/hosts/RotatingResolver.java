package io.locker.internal.hosts;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Resolves names for a driver that opens its own connections, and would always begin with a name's first address. An
 * address stays in front until the driver reports a failure. This class is thread-safe.
 */
public final class RotatingResolver {
    private final Map<String, HostRotation<InetAddress>> rotations = new ConcurrentHashMap<>();

    /** The address that was last put in front for each name, until it fails. */
    private final Map<String, InetAddress> offered = new ConcurrentHashMap<>();

    /** Returns the addresses of a name in the order in which to try them. */
    public List<InetAddress> resolve(String name) throws UnknownHostException {
        return order(name, List.of(InetAddress.getAllByName(name)));
    }

    /** Sorts the addresses that another resolver has found for a name. There must be at least one. */
    public List<InetAddress> order(String name, List<InetAddress> addresses) {
        List<InetAddress> found = addresses.stream().distinct().toList();
        HostRotation<InetAddress> rotation =
                rotations.computeIfAbsent(name, absent -> new HostRotation<>(found, System::nanoTime));
        rotation.replace(any -> true, found);
        List<InetAddress> order = rotation.order();
        offered.put(name, order.getFirst());
        return order;
    }

    /** Moves a name's first address to the end. Connections that fail together move only one. */
    public void reportFailure(String name) {
        InetAddress failed = offered.remove(name);
        if (failed != null) {
            Objects.requireNonNull(rotations.get(name)).reportSilent(failed);
        }
    }
}
