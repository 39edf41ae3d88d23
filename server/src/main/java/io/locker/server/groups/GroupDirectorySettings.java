package io.locker.server.groups;

import io.locker.internal.text.BooleanText;
import io.locker.nis.rpc.NisAddress;
import io.locker.spi.BackendUri;
import java.time.Duration;
import java.util.Set;

/**
 * The groups to read from a directory: one {@code directory} line of the access rules.
 *
 * <p>If several {@code directory} and <i>group</i> lines define one group, it has the members of all of them. A
 * directory that has no group of a given name adds no members. One that does not answer can delay the node's start, or
 * a reload of its rules, by ten seconds.
 *
 * <p>The address's parameter {@code refreshSeconds} is the pause between two look-ups, 30 by default.
 * {@code maxAgeSeconds}, 900 by default, says how long the node keeps using a group's last known members while the
 * directory is down. {@code ypservPort} is the TCP port of ypserv, which by default comes from rpcbind. The LDAP
 * password is the first line of {@code passwordFile}; without {@code bindDn}, the login is anonymous.
 */
public record GroupDirectorySettings(BackendUri address, Set<String> groups) {
    private static final String REFRESH = "refreshSeconds";
    private static final String MAX_AGE = "maxAgeSeconds";
    private static final String INSECURE = "insecure";

    /**
     * Parses and validates an address, without querying the directory.
     *
     * @throws IllegalArgumentException if the address is invalid, or the directory's responses could be forged
     */
    public static GroupDirectorySettings parse(String address, Set<String> groups) {
        BackendUri uri = BackendUri.parse(address);
        GroupDirectorySettings source = new GroupDirectorySettings(uri, Set.copyOf(groups));
        if (!source.directory().isProtected()
                && !BooleanText.parse(uri.parameters().getOrDefault(INSECURE, ""))
                        .orElse(false)) {
            throw new IllegalArgumentException(
                    "This directory's responses could be forged on the network; use TLS or a replica on this machine,"
                            + " or set insecure=true. address=" + uri);
        }
        if (source.maxAge().compareTo(source.refresh()) <= 0) {
            throw new IllegalArgumentException(
                    "The refresh interval must be shorter than the maximum age. " + REFRESH + "="
                            + source.refresh().toSeconds() + " " + MAX_AGE + "="
                            + source.maxAge().toSeconds());
        }
        return source;
    }

    UserGroupDirectory directory() {
        return switch (address.scheme()) {
            case "nis" -> {
                address.allowOnly(Set.of(REFRESH, MAX_AGE, INSECURE, "ypservPort"));
                yield new NisGroupDirectory(NisAddress.of(address));
            }
            case "ldap", "ldaps" -> {
                address.allowOnly(Set.of(REFRESH, MAX_AGE, INSECURE, "ca", "bindDn", "passwordFile"));
                yield LdapGroupDirectory.of(address);
            }
            default ->
                throw new IllegalArgumentException(
                        "The address of a directory must begin with nis://, ldap:// or ldaps://. address=" + address);
        };
    }

    /** Returns the interval between look-ups. */
    Duration refresh() {
        return seconds(REFRESH, "30");
    }

    /** Returns how long a response stays valid while the directory does not respond. */
    Duration maxAge() {
        return seconds(MAX_AGE, "900");
    }

    private Duration seconds(String parameter, String usual) {
        String text = address.parameters().getOrDefault(parameter, usual);
        if (!text.matches("[1-9][0-9]{0,6}")) {
            throw new IllegalArgumentException(
                    "The parameter must be between 1 and 9999999 seconds. " + parameter + "=" + text);
        }
        return Duration.ofSeconds(Long.parseLong(text));
    }
}
