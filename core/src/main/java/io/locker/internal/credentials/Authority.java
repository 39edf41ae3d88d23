package io.locker.internal.credentials;

import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The part {@code //[user[:password]@]hosts[/path]} of a backend's address.
 *
 * <p>The credentials end at the last {@code @}, so a password may contain {@code @}, {@code /} and {@code :} without
 * percent-encoding. No error message shows them.
 */
public final class Authority {
    private final BackendUri uri;
    private final String example;
    private final Credentials credentials;
    private final String hosts;
    private final String path;

    private Authority(BackendUri uri, String example) {
        this.uri = uri;
        this.example = example;
        String text = uri.rest().substring(2);
        int at = text.lastIndexOf('@');
        int slash = text.indexOf('/', at + 1);
        int endOfHosts = slash < 0 ? text.length() : slash;
        credentials = at < 0 ? Credentials.NONE : Credentials.parse(text.substring(0, at));
        hosts = text.substring(at + 1, endOfHosts);
        path = text.substring(endOfHosts);
    }

    /**
     * Splits an address.
     *
     * @param example a valid address of this backend, for error messages
     * @throws IllegalArgumentException if {@code //} is missing, or the credentials have an invalid escape
     */
    public static Authority of(BackendUri uri, String example) {
        if (!uri.rest().startsWith("//")) {
            throw missingHost(uri, example);
        }
        return new Authority(uri, example);
    }

    /** Returns the credentials as given in the address, of which one part may be missing; empty if it has none. */
    public Optional<Credentials> credentials() {
        boolean hasNone =
                credentials.user().isEmpty() && credentials.fixedPassword() == null && credentials.source() == null;
        return hasNone ? Optional.empty() : Optional.of(credentials);
    }

    /**
     * Returns the credentials for a backend that needs both a user name and a password, or neither.
     *
     * @param source the source of a password that replaces the one in the address; null for none
     * @return credentials with a non-empty user name and a non-null password; empty if there are none
     * @throws IllegalArgumentException if one part is missing
     */
    public Optional<Credentials> userAndPassword(@Nullable PasswordSource source) {
        if (source == null) {
            return userAndPassword();
        }
        if (credentials.user().isEmpty()) {
            throw new IllegalArgumentException(
                    "The address must include a user, as in user@host, if the password comes from a file or a"
                            + " supplier. address="
                            + uri);
        }
        return Optional.of(new Credentials(credentials.user(), null, source));
    }

    /**
     * Returns the credentials in the address for a backend that needs both a user name and a password, or neither.
     *
     * @return credentials with a non-empty user name and a non-null password; empty if the address has none
     * @throws IllegalArgumentException if one part is missing
     */
    public Optional<Credentials> userAndPassword() {
        Optional<Credentials> given = credentials();
        if (given.isPresent() && (credentials.user().isEmpty() || credentials.password() == null)) {
            throw new IllegalArgumentException(
                    "The credentials in the address must have the form user:password. address=" + uri);
        }
        return given;
    }

    /**
     * Returns at least one host, in the given order and without duplicates. A host without a port gets the default.
     *
     * @throws IllegalArgumentException if there is no host, or a host or port is invalid
     */
    public List<HostPort> hosts(int defaultPort) {
        if (hosts.isEmpty()) {
            throw missingHost(uri, example);
        }
        return uri.hosts(hosts, defaultPort, example);
    }

    /**
     * Returns the comma-separated hosts as they are written, unchecked and possibly empty, for a backend whose driver
     * supplies a default host or port.
     */
    public String rawHosts() {
        return hosts;
    }

    /** Returns the undecoded path with its leading slash; empty if there is none. */
    public String rawPath() {
        return path;
    }

    /**
     * Returns the decoded path without its leading slash, as a name such as that of a database. It may be empty.
     *
     * @throws IllegalArgumentException if the path has an invalid escape
     */
    public String pathName() {
        return path.isEmpty() ? "" : BackendUri.decode(path.substring(1));
    }

    private static IllegalArgumentException missingHost(BackendUri uri, String example) {
        return new IllegalArgumentException("The address must name a host, as in " + example + ". address=" + uri);
    }

    /** Returns the address without credentials and parameters. */
    @Override
    public String toString() {
        return uri.toString();
    }
}
