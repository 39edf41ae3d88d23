package io.locker.etcd;

import io.locker.internal.credentials.Authority;
import io.locker.internal.credentials.Credentials;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@code etcd:} address.
 *
 * @param endpoints the members, as URLs without a path
 * @param prefix what all keys begin with, without a slash at its end
 * @param login the user and password; null without authentication
 * @param tls the files for TLS; null without TLS
 */
record EtcdAddress(
        List<URI> endpoints,
        String prefix,
        @Nullable Credentials login,
        @Nullable TlsOptions tls) {
    private static final int PORT = 2379;
    private static final String EXAMPLE = "etcd://one:2379,two:2379/locker";

    static EtcdAddress of(BackendUri uri) {
        return of(uri, PasswordSource.of(uri));
    }

    /** Reads an address whose password comes from the given source, unless that is null. */
    static EtcdAddress of(BackendUri uri, @Nullable PasswordSource password) {
        if (!uri.scheme().matches("etcds?")) {
            throw new IllegalArgumentException("The address must begin with etcd:// or etcds://. address=" + uri);
        }
        Authority authority = Authority.of(uri, EXAMPLE);
        uri.allowOnly(Set.of("ca", "cert", "key", PasswordSource.PARAMETER));
        List<HostPort> hosts = authority.hosts(PORT);
        String path = authority.rawPath().replaceFirst("/$", "");
        String prefix = path.isEmpty() ? "/locker" : path;
        if (!prefix.matches("[A-Za-z0-9_./-]{1,200}")) {
            throw new IllegalArgumentException(
                    "The prefix must have at most 200 characters from [A-Za-z0-9_./-]. prefix=" + prefix);
        }
        Credentials login = authority.userAndPassword(password).orElse(null);
        TlsOptions tls = TlsOptions.of(uri, uri.scheme().equals("etcds"), "etcds");
        List<URI> endpoints = hosts.stream()
                .map(host -> endpoint(tls == null ? "http" : "https", host))
                .toList();
        return new EtcdAddress(endpoints, prefix, login, tls);
    }

    private static URI endpoint(String scheme, HostPort host) {
        try {
            URI endpoint = URI.create(scheme + "://" + host);
            if (endpoint.getPort() == host.port()) {
                return endpoint;
            }
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        throw new IllegalArgumentException(
                "An etcd host must be an IP address or a name that consists of letters, digits, dots and hyphens. host="
                        + host.host());
    }

    @Override
    public String toString() {
        return endpoints.stream().map(URI::getAuthority).collect(Collectors.joining(",")) + prefix;
    }

    List<HostPort> members() {
        return endpoints.stream()
                .flatMap(member -> HostPort.parse(member.getHost(), member.getPort()).stream())
                .toList();
    }
}
