package io.locker.versioned;

import io.locker.internal.credentials.Authority;
import io.locker.internal.credentials.Credentials;
import io.locker.internal.credentials.PasswordSource;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.HostPort;
import java.util.List;
import java.util.Optional;

/** The part {@code //[user[:password]@]hosts[/path]} of an address. No method does I/O, and no message has a secret. */
public final class StoreAddress {
    private final Authority authority;
    private final Credentials login;

    private StoreAddress(OpenRequest request, String example) {
        authority = Authority.of(request.uri(), example);
        Credentials given = authority.credentials().orElse(Credentials.NONE);
        login = new Credentials(given.user(), given.fixedPassword(), PasswordSource.of(request));
    }

    /**
     * Splits an address.
     *
     * @param request the address and the password supplier
     * @param example a valid address of this backend, for error messages
     * @return the parts of the address
     * @throws IllegalArgumentException if {@code //} is missing, or the credentials have an invalid escape
     */
    public static StoreAddress of(OpenRequest request, String example) {
        return new StoreAddress(request, example);
    }

    /**
     * Returns the hosts.
     *
     * @param defaultPort the port of a host that has none
     * @return at least one host, in the given order and without duplicates
     * @throws IllegalArgumentException if there is no host, or a host or port is invalid
     */
    public List<HostPort> hosts(int defaultPort) {
        return authority.hosts(defaultPort);
    }

    /**
     * Returns the hosts as they are written.
     *
     * @return the unchecked, comma-separated list; may be empty
     */
    public String rawHosts() {
        return authority.rawHosts();
    }

    /**
     * Returns the path.
     *
     * @return the decoded path without its leading slash; may be empty
     * @throws IllegalArgumentException if the path has an invalid escape
     */
    public String path() {
        return authority.pathName();
    }

    /**
     * Returns the user.
     *
     * @return the decoded name; empty if the address has none
     */
    public String user() {
        return login.user();
    }

    /**
     * Returns the password: that of the supplier, or else that of the file, or else that in the address.
     *
     * @return empty if there is none
     */
    public Optional<StorePassword> password() {
        return StorePassword.from(login);
    }

    /**
     * Checks that the login is complete, if there is one.
     *
     * @throws IllegalArgumentException if there is only a user, or only a password
     */
    public void requireUserAndPasswordOrNeither() {
        authority.userAndPassword(login.source());
    }
}
