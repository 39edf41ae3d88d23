package io.locker.internal.tls;

import io.locker.internal.hosts.HostAddress;
import io.locker.internal.text.UserFile;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.HostPort;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * Reports when the certificates of an address expire: those of its servers, of their authorities, and of the client.
 *
 * <p>It reads a server's chain in a handshake that it then aborts. So it also sees a chain that a client would refuse,
 * and sends nothing to a server that it has not verified.
 *
 * <p>The server may log that handshake as aborted. It takes place only if the address makes clients verify the server's
 * certificate.
 */
public final class CertificateExaminer {
    /** The spellings that the backends accept, in lower case and without separators. */
    private static final Set<String> AUTHORITY_FILES =
            Set.of("ca", "sslca", "sslcacerts", "sslrootcert", "serversslcert");

    private static final Set<String> CLIENT_FILES = Set.of("cert", "sslcert", "sslcertfile", "keystore");

    private final BackendUri uri;
    private final int timeoutMillis;
    private final Checkup checkup;
    private final Set<X500Principal> issuers = new HashSet<>();

    /** The plain-text exchange that a protocol performs before the TLS handshake. */
    public interface Preamble {
        /** Asks the server to start TLS on a new connection, and throws if it refuses or does not respond. */
        void exchange(Socket socket) throws IOException;
    }

    /** Creates an examiner, for which the request timeout limits each connect and each read. */
    public CertificateExaminer(OpenRequest request, Checkup checkup) {
        uri = request.uri();
        timeoutMillis = (int)
                Math.max(1, Math.min(Integer.MAX_VALUE, request.requestTimeout().toMillis()));
        this.checkup = checkup;
    }

    /** Reports whether a protocol without a preamble is encrypted, and if so examines its certificates. */
    public static void examine(OpenRequest request, boolean usesTls, List<HostPort> servers, Checkup checkup) {
        checkup.reportEncryption(usesTls);
        if (usesTls) {
            new CertificateExaminer(request, checkup).examine(servers, socket -> {});
        }
    }

    /** Examines the servers and the files. A certificate that cannot be read is reported as not checked. */
    public void examine(List<HostPort> servers, Preamble preamble) {
        servers.forEach(server -> examineServer(server, preamble));
        for (String parameter : uri.parameters().keySet()) {
            String name = parameter.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
            if (CLIENT_FILES.contains(name)) {
                readFile(parameter, chain -> checkup.certificates("parameter=" + parameter, chain));
            } else if (AUTHORITY_FILES.contains(name)
                    && !"system".equals(uri.parameters().get(parameter))) {
                readFile(parameter, trusted -> examineAuthorities(parameter, trusted));
            }
        }
    }

    private void examineServer(HostPort server, Preamble preamble) {
        ChainRecorder recorder = new ChainRecorder();
        try (Socket plain = HostAddress.connect(server, timeoutMillis)) {
            plain.setSoTimeout(timeoutMillis);
            preamble.exchange(plain);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {recorder}, null);
            try (SSLSocket tls =
                    (SSLSocket) context.getSocketFactory().createSocket(plain, server.host(), server.port(), true)) {
                tls.startHandshake();
            }
        } catch (IOException | GeneralSecurityException e) {
            if (recorder.chain.isEmpty()) {
                checkup.notChecked(
                        Check.CERTIFICATE,
                        "The server did not present a certificate. server=" + server + " detail=" + e);
            }
        }
        if (!recorder.chain.isEmpty()) {
            checkup.certificates("server=" + server, recorder.chain);
            recorder.chain.forEach(certificate -> issuers.add(certificate.getIssuerX500Principal()));
        }
    }

    /** A bundle may hold unrelated authorities, and old certificates of a renewed one. Neither matters. */
    private void examineAuthorities(String parameter, List<X509Certificate> trusted) {
        for (X500Principal issuer : issuers) {
            trusted.stream()
                    .filter(authority -> authority.getSubjectX500Principal().equals(issuer))
                    .max(Comparator.comparing(
                            authority -> authority.getNotAfter().toInstant()))
                    .ifPresent(authority -> checkup.certificates("parameter=" + parameter, List.of(authority)));
        }
    }

    private void readFile(String parameter, Consumer<List<X509Certificate>> examination) {
        try {
            Path file = uri.file(parameter).orElseThrow();
            examination.accept(Pem.certificates(UserFile.bytes(file)));
        } catch (IOException | IllegalArgumentException e) {
            checkup.notChecked(
                    Check.CERTIFICATE,
                    "The parameter does not name a readable certificate file. parameter=" + parameter);
        }
    }

    /** Remembers the server's chain, and trusts nobody. */
    private static final class ChainRecorder implements X509TrustManager {
        private final List<X509Certificate> chain = new ArrayList<>();

        @Override
        public void checkServerTrusted(X509Certificate[] shown, String authType) throws CertificateException {
            chain.addAll(List.of(shown));
            throw new CertificateException("This connection only reads the certificate.");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] shown, String authType) throws CertificateException {
            throw new CertificateException("This connection accepts no clients.");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
