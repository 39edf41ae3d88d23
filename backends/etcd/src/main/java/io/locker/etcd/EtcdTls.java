package io.locker.etcd;

import io.locker.api.BackendUnavailableException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * PEM files for TLS.
 *
 * @param ca the certificates to trust; null for those that Java trusts
 * @param cert the client's certificate with its chain; null for none
 * @param key the key of that certificate; null for none
 */
record EtcdTls(
        @Nullable Path ca, @Nullable Path cert, @Nullable Path key) {
    private static final Pattern PKCS8 = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END");

    /** Reads the files. */
    SSLContext context() {
        try {
            if (ca == null && cert == null) {
                return SSLContext.getDefault();
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(cert == null || key == null ? null : identity(cert, key), ca == null ? null : trust(ca), null);
            return context;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw BackendUnavailableException.lasting("A file for TLS cannot be read." + describe(e), e);
        }
    }

    /** Names the file that is missing, or else all that the address has. */
    private String describe(Exception failure) {
        if (failure instanceof NoSuchFileException missing) {
            return " file=" + missing.getFile() + " detail=no such file";
        }
        return (ca == null ? "" : " ca=" + ca) + (cert == null ? "" : " cert=" + cert + " key=" + key) + " detail="
                + failure;
    }

    private static TrustManager[] trust(Path file) throws IOException, GeneralSecurityException {
        KeyStore store = emptyStore();
        for (Certificate certificate : certificates(file)) {
            store.setCertificateEntry("ca-" + store.size(), certificate);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }

    private static KeyManager[] identity(Path certFile, Path keyFile) throws IOException, GeneralSecurityException {
        Matcher pem = PKCS8.matcher(Files.readString(keyFile));
        if (!pem.find()) {
            throw BackendUnavailableException.lasting(
                    "A key begins with BEGIN PRIVATE KEY; openssl pkcs8 -topk8 -nocrypt converts it. key=" + keyFile,
                    null);
        }
        Certificate[] chain = certificates(certFile);
        PrivateKey privateKey = KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm())
                .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.group(1))));
        KeyStore store = emptyStore();
        store.setKeyEntry("client", privateKey, new char[0], chain);
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, new char[0]);
        return factory.getKeyManagers();
    }

    private static Certificate[] certificates(Path file) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            Certificate[] all = CertificateFactory.getInstance("X.509")
                    .generateCertificates(in)
                    .toArray(Certificate[]::new);
            if (all.length == 0) {
                throw new IOException("No certificate is in " + file);
            }
            return all;
        }
    }

    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
