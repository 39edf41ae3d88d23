package io.locker.internal.hosts;

import io.locker.spi.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Finds the hosts of a store that accept no connection. It sends them nothing. */
public final class SilentHosts {
    private SilentHosts() {}

    /**
     * Connects to each host, if there are several.
     *
     * @param timeout the time limit of each connection
     * @return the silent hosts; none if all are silent, because the client then takes another route or fails by itself
     */
    public static List<String> among(List<HostPort> hosts, Duration timeout) {
        List<HostPort> distinct = hosts.stream().distinct().toList();
        if (distinct.size() < 2) {
            return List.of();
        }
        List<String> silent = distinct.stream()
                .filter(host -> !accepts(host, timeout))
                .map(HostPort::toString)
                .toList();
        return silent.size() == distinct.size() ? List.of() : silent;
    }

    private static boolean accepts(HostPort host, Duration timeout) {
        try {
            return Stream.of(InetAddress.getAllByName(host.host()))
                    .anyMatch(address -> accepts(new InetSocketAddress(address, host.port()), timeout));
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean accepts(InetSocketAddress address, Duration timeout) {
        try (Socket socket = new Socket()) {
            socket.connect(address, Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
