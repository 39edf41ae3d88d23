package io.locker.server.http;

import io.locker.server.access.Credentials;
import io.locker.server.access.NotAuthenticatedException;
import io.locker.server.tls.ReloadingTls;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.SslHandler;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a request, received directly or through a follower.
 *
 * <p>The leader checks a forwarded token like any other. It trusts a follower only to assert that the caller owns a
 * certificate, and only on a connection on which the follower proved to be a node. The follower's own certificate never
 * names a user.
 */
final class Caller {
    private static final String FORWARDED_FOR = "Locker-Forwarded-For";
    private static final String CERTIFICATE = "Locker-Client-Certificate";
    private static final Pattern ADDRESS = Pattern.compile("[0-9a-fA-F:.]{2,45}(%[\\w.-]{1,20})?");

    private final String connectedFrom;
    private final @Nullable String forwardedFor;
    private final @Nullable String authorization;
    private final List<X509Certificate> chain;

    /** Throws {@link NotAuthenticatedException} if this node's own handshake would have refused a forwarded caller. */
    Caller(Channel channel, HttpHeaders headers, Optional<ReloadingTls> clientTls) {
        connectedFrom = Credentials.addressOf(channel.remoteAddress());
        String claimed = headers.get(FORWARDED_FOR);
        forwardedFor = claimed != null && ADDRESS.matcher(claimed).matches() ? claimed : null;
        authorization = headers.get(HttpHeaderNames.AUTHORIZATION);
        if (!TlsSelector.isOfNode(channel)) {
            chain = shownOn(channel);
            return;
        }
        if (shownOn(channel).isEmpty()) {
            throw new NotAuthenticatedException("A node that forwards a request must present its certificate.");
        }
        chain = decode(headers.getAll(CERTIFICATE));
        if (!clientTls.orElseThrow().admits(chain)) {
            throw new NotAuthenticatedException("The leader requires a client certificate that it trusts.");
        }
    }

    private static List<X509Certificate> shownOn(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        try {
            return tls == null
                    ? List.of()
                    : Stream.of(tls.engine().getSession().getPeerCertificates())
                            .map(X509Certificate.class::cast)
                            .toList();
        } catch (SSLPeerUnverifiedException e) {
            return List.of();
        }
    }

    private static List<X509Certificate> decode(List<String> encoded) {
        List<X509Certificate> chain = new ArrayList<>();
        try {
            for (String one : encoded) {
                chain.add((X509Certificate) CertificateFactory.getInstance("X.509")
                        .generateCertificate(
                                new ByteArrayInputStream(Base64.getDecoder().decode(one))));
            }
        } catch (CertificateException | IllegalArgumentException e) {
            throw new NotAuthenticatedException("The forwarded certificate cannot be read.");
        }
        return chain;
    }

    /** Returns the caller's address, for display only, because it can be forged. */
    String address() {
        return forwardedFor == null ? connectedFrom : forwardedFor;
    }

    boolean isForwarded() {
        return forwardedFor != null;
    }

    Credentials credentials() {
        String from = forwardedFor == null ? connectedFrom : forwardedFor + " via " + connectedFrom;
        return new Credentials(from, authorization, chain.isEmpty() ? null : chain.getFirst());
    }

    /** Adds the headers that identify this caller to the leader. */
    void addTo(HttpHeaders headers) throws CertificateException {
        headers.set(FORWARDED_FOR, address());
        if (authorization != null) {
            headers.set(HttpHeaderNames.AUTHORIZATION, authorization);
        }
        for (X509Certificate certificate : chain) {
            headers.add(CERTIFICATE, Base64.getEncoder().encodeToString(certificate.getEncoded()));
        }
    }
}
