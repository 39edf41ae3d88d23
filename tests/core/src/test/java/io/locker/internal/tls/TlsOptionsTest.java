package io.locker.internal.tls;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendUri;
import io.locker.testsupport.server.TestCertificate;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
@Tag("each-java")
class TlsOptionsTest {
    private static TestCertificate old;
    private static TestCertificate renewed;

    @BeforeAll
    static void createCertificates(@TempDir Path first, @TempDir Path second) {
        old = TestCertificate.make(first, "san=ip:127.0.0.1");
        renewed = TestCertificate.make(second, "san=ip:127.0.0.1");
    }

    @Test
    void filesAreRefusedWithoutTls() {
        for (String files : List.of("ca=a", "cert=b&key=c")) {
            BackendUri uri = BackendUri.parse("redis://a?" + files);

            assertThatThrownBy(() -> TlsOptions.of(uri, false, "rediss")).hasMessageContaining("require TLS");
            assertThatThrownBy(() -> UnenforcedTls.check(uri, uri.parameters(), "rediss://"))
                    .hasMessageContaining("require TLS; use rediss://");
        }
    }

    @Test
    void theNextConnectionUsesRenewedFiles(@TempDir Path folder) throws IOException {
        TlsOptions client = install(old, folder);
        assertHandshake(client, old);
        assertThatThrownBy(() -> assertHandshake(client, renewed)).isInstanceOf(SSLException.class);

        install(renewed, folder);

        assertHandshake(client, renewed);
    }

    @Test
    void unchangedHalfRenewedAndDeletedFilesGiveTheSameContext(@TempDir Path folder) throws IOException {
        TlsOptions client = install(old, folder);
        TlsOptions.Loaded first = client.load();
        assertThat(client.load()).isSameAs(first);
        Files.copy(renewed.key(), folder.resolve("key"), REPLACE_EXISTING);
        assertThat(client.load()).isSameAs(first);
        Files.delete(folder.resolve("cert"));
        assertThat(client.load()).isSameAs(first);
    }

    @Test
    void acceptsADerAuthorityAndOneFileWithAnEcKeyAndItsCertificate(@TempDir Path folder) throws Exception {
        X509Certificate certificate =
                Pem.certificates(Files.readAllBytes(old.certificate())).get(0);
        byte[] pkcs8 = Pem.key(Files.readAllBytes(old.key()), certificate).getEncoded();
        int afterAlgorithm = 7 + pkcs8[6];
        String bareKey =
                Base64.getMimeEncoder().encodeToString(Arrays.copyOfRange(pkcs8, afterAlgorithm + 2, pkcs8.length));
        Path both = Files.writeString(
                folder.resolve("both"),
                "-----BEGIN EC PRIVATE KEY-----\n" + bareKey + "\n-----END EC PRIVATE KEY-----\n"
                        + Files.readString(old.certificate()));

        assertHandshake(new TlsOptions(Files.write(folder.resolve("ca"), certificate.getEncoded()), both, both), old);
    }

    @Test
    void anErrorNamesTheFileAndItsFault(@TempDir Path folder) {
        Path missing = folder.resolve("missing");
        assertUnusable(new TlsOptions(missing, null, null), missing, "no such file");
        assertUnusable(new TlsOptions(old.key(), null, null), old.key(), "no certificate");
        assertUnusable(new TlsOptions(null, old.certificate(), old.certificate()), old.certificate(), "no key");
        assertUnusable(new TlsOptions(null, old.certificate(), renewed.key()), renewed.key(), "does not match");
    }

    @Test
    void anAddressWithFilesNeedsTlsAndAKeyForItsCertificate() {
        assertThat(TlsOptions.of(BackendUri.parse("a://host"), false, "as")).isNull();
        assertThat(TlsOptions.of(BackendUri.parse("as://host?ca=/a&cert=/b&key=/c"), true, "as"))
                .isEqualTo(new TlsOptions(Path.of("/a"), Path.of("/b"), Path.of("/c")));
        assertThatThrownBy(() -> TlsOptions.of(BackendUri.parse("a://host?ca=/a"), false, "as"))
                .hasMessageContaining("use as://");
        assertThatThrownBy(() -> TlsOptions.of(BackendUri.parse("as://host?cert=/b"), true, "as"))
                .hasMessageContaining("missing=key");
    }

    private static void assertUnusable(TlsOptions options, Path file, String fault) {
        assertThatThrownBy(options::load)
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse())
                .hasMessageContainingAll("file=" + file, fault);
    }

    private static TlsOptions install(TestCertificate source, Path folder) throws IOException {
        Path cert = Files.copy(source.certificate(), folder.resolve("cert"), REPLACE_EXISTING);
        return new TlsOptions(cert, cert, Files.copy(source.key(), folder.resolve("key"), REPLACE_EXISTING));
    }

    /** Connects in memory to a server that presents one certificate, and requires the same one from the client. */
    private static void assertHandshake(TlsOptions options, TestCertificate peer) throws SSLException {
        SSLEngine client = options.load().context().createSSLEngine();
        client.setUseClientMode(true);
        SSLEngine server = new TlsOptions(peer.certificate(), peer.certificate(), peer.key())
                .load()
                .context()
                .createSSLEngine();
        server.setUseClientMode(false);
        server.setNeedClientAuth(true);
        for (int round = 0; round < 10; round++) {
            transfer(client, server);
            transfer(server, client);
        }
        assertThat(server.getSession().getPeerCertificates())
                .isEqualTo(client.getSession().getPeerCertificates());
    }

    private static void transfer(SSLEngine from, SSLEngine to) throws SSLException {
        ByteBuffer wire = ByteBuffer.allocate(1 << 16);
        from.wrap(ByteBuffer.allocate(0), wire);
        to.unwrap(wire.flip(), ByteBuffer.allocate(1 << 16));
        for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
            task.run();
        }
    }
}
