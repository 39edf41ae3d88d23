package io.locker.testsupport.server;

import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A self-signed server certificate and its key, created with the JDK's {@code keytool}.
 *
 * @param certificate the PEM file of the certificate
 * @param key the PEM file of the key
 */
public record TestCertificate(Path certificate, Path key) {
    private static final String PASSWORD = "for-this-test";
    private static final String ALIAS = "server";

    /**
     * Creates a certificate, and replaces any earlier one in the folder.
     *
     * @param folder the folder in which to create the files
     * @param names the subject alternative names, as in {@code san=ip:127.0.0.1}
     * @return the certificate
     */
    public static TestCertificate make(Path folder, String names) {
        try {
            Path store = folder.resolve("store.p12");
            Files.deleteIfExists(store);
            generate(store, names);
            KeyStore keys = KeyStore.getInstance("PKCS12");
            try (InputStream in = Files.newInputStream(store)) {
                keys.load(in, PASSWORD.toCharArray());
            }
            Key key = keys.getKey(ALIAS, PASSWORD.toCharArray());
            return new TestCertificate(
                    pem(
                            folder.resolve("server.crt"),
                            "CERTIFICATE",
                            keys.getCertificate(ALIAS).getEncoded()),
                    pem(folder.resolve("server.key"), "PRIVATE KEY", key.getEncoded()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The certificate cannot be created. names=" + names, e);
        }
    }

    private static void generate(Path store, String names) throws IOException {
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        List<String> words = List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=test", "-alias", ALIAS);
        List<String> more = List.of("-keystore", store.toString(), "-storepass", PASSWORD, "-ext", names);
        List<String> command = new ArrayList<>(List.of(keytool, "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
        command.addAll(words);
        command.addAll(more);
        TestProcess.Result result = TestProcess.command(command).run();
        if (result.exitCode() != 0) {
            throw new IOException("keytool failed. said=" + result.output());
        }
    }

    private static Path pem(Path file, String kind, byte[] content) throws IOException {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return Files.writeString(file, "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n");
    }
}
