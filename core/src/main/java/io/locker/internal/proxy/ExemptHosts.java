package io.locker.internal.proxy;

import io.locker.spi.HostPort;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Reads a list of hosts that need no proxy, as in {@code NO_PROXY} and {@code http.nonProxyHosts}. An entry is a
 * network, or a host or domain with optional asterisks and an optional port.
 */
final class ExemptHosts {
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final String IPV4 = OCTET + "(\\." + OCTET + "){3}";
    private static final String IPV6 = "[0-9a-f]*:[0-9a-f:.]+";

    private ExemptHosts() {}

    static boolean include(String list, HostPort server) {
        return Stream.of(list.toLowerCase(Locale.ROOT).split("[,|\\s]+", -1)).anyMatch(entry -> covers(entry, server));
    }

    private static boolean covers(String entry, HostPort server) {
        String host = server.host().toLowerCase(Locale.ROOT);
        if (entry.matches("[^/]+/[0-9]{1,3}")) {
            int slash = entry.indexOf('/');
            return isInNetwork(host, entry.substring(0, slash), Integer.parseInt(entry.substring(slash + 1)));
        }
        String name = entry.replaceFirst(":" + server.port() + "$", "").replaceAll("^\\.|[\\[\\]]", "");
        return !name.isEmpty() && endsWith("." + host, "." + name);
    }

    /** Each asterisk in the pattern stands for any text. */
    private static boolean endsWith(String text, String pattern) {
        String[] parts = pattern.split("\\*", -1);
        int position = 0;
        for (int i = 0; i < parts.length - 1; i++) {
            int found = text.indexOf(parts[i], position);
            if (found < 0) {
                return false;
            }
            position = found + parts[i].length();
        }
        return text.substring(position).endsWith(parts[parts.length - 1]);
    }

    private static boolean isInNetwork(String host, String network, int bits) {
        byte[] address = literal(host);
        byte[] base = literal(network);
        return address.length > 0
                && address.length == base.length
                && new BigInteger(1, address).xor(new BigInteger(1, base)).bitLength()
                        <= Byte.SIZE * base.length - bits;
    }

    /** Returns the bytes of an IP address, or none for a name, which is never looked up. */
    private static byte[] literal(String host) {
        try {
            if (host.matches(IPV6)) {
                return InetAddress.getByName("[" + host + "]").getAddress();
            }
            return host.matches(IPV4) ? InetAddress.getByName(host).getAddress() : new byte[0];
        } catch (UnknownHostException malformed) {
            return new byte[0];
        }
    }
}
