package io.locker.server;

import java.util.ArrayList;
import java.util.List;

/**
 * The addresses of one node, for its peers and for clients. The peer address is also the node's name. Written as
 * {@code host:peer/grpc/http}; omitted ports take their defaults.
 *
 * <p>Nodes learn from the leader's entries at which address it serves clients. So a node whose own settings are
 * outdated, and that has only loaded a snapshot, knows that address only after the next entry.
 */
public record NodeAddress(String host, int peerPort, int grpcPort, int httpPort) {
    /** The default port for gRPC clients. */
    public static final int GRPC_PORT = 7420;

    /** The default port for HTTP clients. */
    public static final int HTTP_PORT = 7421;

    /** The default port for other nodes. */
    public static final int PEER_PORT = 7422;

    private static final int MOST = 65_535;

    /**
     * Validates the components.
     *
     * @throws IllegalArgumentException if the host or a port is invalid
     */
    public NodeAddress {
        if (host.isBlank() || host.chars().anyMatch(c -> c == '/' || c == ',' || Character.isWhitespace(c))) {
            throw new IllegalArgumentException(
                    "The host must not be blank or contain a slash, a comma or white space. host=" + host);
        }
        for (int port : new int[] {peerPort, grpcPort, httpPort}) {
            if (port < 1 || port > MOST) {
                throw new IllegalArgumentException("A port must be between 1 and " + MOST + ". port=" + port);
            }
        }
    }

    /**
     * Parses an address.
     *
     * @param text {@code host}, {@code host:peer}, {@code host:peer/grpc} or {@code host:peer/grpc/http}; an IPv6
     *     address must be in brackets
     * @throws IllegalArgumentException if the text is not a valid address
     */
    public static NodeAddress parse(String text) {
        String[] parts = text.split("/", -1);
        int colon = parts[0].indexOf(':', parts[0].lastIndexOf(']') + 1);
        String host = colon < 0 ? parts[0] : parts[0].substring(0, colon);
        List<Integer> ports = new ArrayList<>(List.of(PEER_PORT, GRPC_PORT, HTTP_PORT));
        if (parts.length > ports.size()) {
            throw new IllegalArgumentException(
                    "A node address must have the form host:peer/grpc/http. address=" + text);
        }
        if (colon >= 0) {
            ports.set(0, port(parts[0].substring(colon + 1), text));
        }
        for (int i = 1; i < parts.length; i++) {
            ports.set(i, port(parts[i], text));
        }
        return new NodeAddress(host, ports.get(0), ports.get(1), ports.get(2));
    }

    private static int port(String text, String whole) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "A node address must have the form host:peer/grpc/http. address=" + whole + " port=" + text, e);
        }
    }

    /** Returns the host and port for other nodes, which are also the node's name. */
    public String peer() {
        return host + ":" + peerPort;
    }

    /** Returns the host and port for gRPC clients. */
    public String grpc() {
        return host + ":" + grpcPort;
    }

    /** Returns the host and port for HTTP clients. */
    public String http() {
        return host + ":" + httpPort;
    }

    /**
     * Returns the addresses of a node that is known only by its peer address, assuming that it has this node's client
     * ports.
     */
    NodeAddress like(String peer) {
        NodeAddress other = parse(peer);
        return new NodeAddress(other.host, other.peerPort, grpcPort, httpPort);
    }

    /** Appends a domain to the host, unless that is an IP address or already has the domain. */
    NodeAddress qualified(String domain) {
        boolean complete = host.matches("[0-9.]+|.*:.*|.*\\.") || (host + '.').contains('.' + domain + '.');
        return complete ? this : new NodeAddress(host + '.' + domain, peerPort, grpcPort, httpPort);
    }

    @Override
    public String toString() {
        return peer() + "/" + grpcPort + "/" + httpPort;
    }
}
