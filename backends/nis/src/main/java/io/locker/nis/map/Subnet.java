package io.locker.nis.map;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An IPv4 subnet. */
public record Subnet(int network, int bits) {
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final Pattern CIDR =
            Pattern.compile(String.join("\\.", OCTET, OCTET, OCTET, OCTET) + "/(3[0-2]|[12]?[0-9])");

    /** Parses a subnet such as {@code 192.0.2.0/24}; throws IllegalArgumentException for anything else. */
    public static Subnet parse(String text) {
        Matcher cidr = CIDR.matcher(text);
        if (!cidr.matches()) {
            throw new IllegalArgumentException("A subnet must be written like 192.0.2.0/24. subnet=" + text);
        }
        int network = 0;
        for (int octet = 1; octet <= Integer.BYTES; octet++) {
            network = (network << Byte.SIZE) | Integer.parseInt(cidr.group(octet));
        }
        return new Subnet(network, Integer.parseInt(cidr.group(Integer.BYTES + 1)));
    }

    /** Returns whether this subnet contains an address. */
    public boolean contains(InetAddress address) {
        byte[] bytes = address.getAddress();
        return bytes.length == Integer.BYTES
                && Integer.numberOfLeadingZeros(ByteBuffer.wrap(bytes).getInt() ^ network) >= bits;
    }
}
