package io.locker.dynamodb;

import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Checkup;
import io.locker.spi.HostPort;
import io.locker.versioned.StoreAddress;
import io.locker.versioned.StorePassword;
import io.locker.versioned.StoreTls;
import java.net.URI;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@code dynamodb:} address.
 *
 * @param endpoint the URL of the server; null for the region's own
 * @param login the id and the secret of an access key, or neither
 */
record DynamoDbAddress(
        DynamoDbOptions options, String region, @Nullable URI endpoint, StoreAddress login, StoreTls tls) {
    private static final int HTTPS_PORT = 443;
    private static final String EXAMPLE = "dynamodb://locks?region=eu-west-1";

    static DynamoDbAddress of(OpenRequest request) {
        BackendUri uri = request.uri();
        if (!uri.rest().startsWith("//")) {
            throw new IllegalArgumentException("The address must name a table, as in " + EXAMPLE + ". address=" + uri);
        }
        uri.allowOnly(Set.of("region", "endpoint", "ca", StorePassword.PARAMETER));
        StoreAddress authority = StoreAddress.of(request, EXAMPLE);
        authority.requireUserAndPasswordOrNeither();
        DynamoDbOptions options = DynamoDbOptions.of(authority.rawHosts());
        String namespace = authority.path().replaceFirst("/$", "");
        // A region from the environment could lead two clients with one address to different tables.
        String region = uri.parameters().getOrDefault("region", "");
        if (!region.matches("[a-z][a-z0-9-]{0,61}[a-z0-9]")) {
            throw new IllegalArgumentException("The address must name a region, as in " + EXAMPLE + ". address=" + uri);
        }
        String url = uri.parameters().get("endpoint");
        URI endpoint = url == null ? null : endpoint(url, uri);
        if (uri.parameters().containsKey("ca") && url != null && !url.startsWith("https:")) {
            throw new IllegalArgumentException("The parameter ca requires an https:// endpoint. address=" + uri);
        }
        return new DynamoDbAddress(
                namespace.isEmpty() ? options : options.withNamespace(namespace),
                region,
                endpoint,
                authority,
                StoreTls.of(request));
    }

    /** Examines the certificates of an endpoint, because Amazon renews those of a region itself. */
    void examineCertificates(OpenRequest request, Checkup checkup) {
        if (endpoint != null && endpoint.getScheme().equals("https")) {
            List<HostPort> server = HostPort.parse(endpoint.getRawAuthority(), HTTPS_PORT).stream()
                    .toList();
            StoreTls.examine(request, server, checkup);
        }
    }

    private static URI endpoint(String url, BackendUri uri) {
        try {
            URI endpoint = URI.create(url);
            if (url.matches("https?://[^@/?#]+/?") && endpoint.getHost() != null && endpoint.getPort() <= 0xffff) {
                return endpoint;
            }
        } catch (IllegalArgumentException e) {
            // Reported below, without the text, which may contain a password.
        }
        throw new IllegalArgumentException(
                "The parameter endpoint must have the form https://host:port or http://host:port. address=" + uri);
    }
}
