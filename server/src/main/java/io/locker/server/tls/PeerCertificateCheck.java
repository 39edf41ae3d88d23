package io.locker.server.tls;

import io.locker.internal.tls.TlsContexts;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** Lets a node connect to itself in memory, to see whether other nodes with the same CA file would accept it. */
public final class PeerCertificateCheck {
    private static final int BUFFER_BYTES = 1 << 18;
    private static final int MAX_STEPS = 100;

    private PeerCertificateCheck() {}

    /**
     * Checks a node's certificate. A self-signed one may be missing from the node's own CA file.
     *
     * @param host the name under which the other nodes reach it
     * @throws IllegalArgumentException if the certificate is for another host, from another CA, or for another purpose
     */
    public static void check(ReloadingTls tls, String host) {
        TlsMaterial material = tls.each(current -> current).get();
        X509Certificate own = material.certificates().getFirst();
        List<X509Certificate> trusted = new ArrayList<>(material.trusted());
        if (own.getSubjectX500Principal().equals(own.getIssuerX500Principal())) {
            trusted.add(own);
        }
        try {
            SSLContext context = TlsContexts.create(
                    TlsContexts.keyManagers(material.certificates(), material.key()),
                    TlsContexts.trustManagers(trusted));
            shakeHands(ReloadingTls.clientEngine(context, host, 0), tls.serverEngine(context));
        } catch (GeneralSecurityException | SSLException e) {
            throw new IllegalArgumentException(
                    "Other nodes would refuse this node's peer-cert; it must name the host, come from peer-ca, and be"
                            + " valid for both servers and clients. host=" + host + " names=" + names(own) + " detail="
                            + e.getMessage(),
                    e);
        }
    }

    private static void shakeHands(SSLEngine client, SSLEngine server) throws SSLException {
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        client.beginHandshake();
        server.beginHandshake();
        // The server is the last to finish, because it verifies the client.
        for (int step = 0; step < MAX_STEPS && server.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING; step++) {
            advance(client, toClient, toServer);
            advance(server, toServer, toClient);
        }
    }

    private static void advance(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        engine.wrap(ByteBuffer.allocate(0), out);
        engine.unwrap(in.flip(), ByteBuffer.allocate(engine.getSession().getApplicationBufferSize()));
        in.compact();
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }

    private static List<String> names(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of(certificate.getSubjectX500Principal().getName())
                    : names.stream().map(name -> String.valueOf(name.get(1))).toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }
}
