package io.locker.internal.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses certificates and private keys in PEM format. No error message contains any part of a key. */
public final class Pem {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\\s]+)-----END \\1-----");
    private static final String KEY_HINT = " It must be unencrypted and of the same type as the certificate;"
            + " To convert a key, run 'openssl pkcs8 -topk8 -nocrypt'.";
    private static final int DER_INTEGER = 0x02;
    private static final int DER_OCTET_STRING = 0x04;
    private static final int DER_SEQUENCE = 0x30;
    private static final int DER_LONG_LENGTH = 0x80;

    private Pem() {}

    /**
     * Parses the certificates in a file, and skips its other blocks. Also accepts DER and PKCS #7.
     *
     * @return at least one certificate, in the order of the file
     * @throws IllegalArgumentException if the file has no certificate, or a malformed one
     */
    public static List<X509Certificate> certificates(byte[] file) {
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        for (Matcher block = blocks(file); block.find(); ) {
            if (block.group(1).endsWith("CERTIFICATE")) {
                encoded.writeBytes((block.group() + "\n").getBytes(StandardCharsets.US_ASCII));
            }
        }
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(encoded.size() == 0 ? file : encoded.toByteArray()))
                    .forEach(certificate -> certificates.add((X509Certificate) certificate));
        } catch (CertificateException e) {
            if (encoded.size() > 0) {
                throw new IllegalArgumentException("A certificate is malformed. detail=" + e.getMessage(), e);
            }
        }
        if (certificates.isEmpty()) {
            throw new IllegalArgumentException("The file has no certificate in PEM format.");
        }
        return certificates;
    }

    /**
     * Parses the first private key in a file: PKCS #8, or the RSA and EC formats that cfssl and kubeadm write.
     *
     * @throws IllegalArgumentException if the key is missing, encrypted, malformed, or belongs to another certificate
     */
    public static PrivateKey key(byte[] file, X509Certificate certificate) {
        PublicKey publicKey = certificate.getPublicKey();
        for (Matcher block = blocks(file); block.find(); ) {
            if (block.group(1).endsWith("PRIVATE KEY")) {
                byte[] key = Base64.getMimeDecoder().decode(block.group(2));
                return decode(block.group(1).equals("PRIVATE KEY") ? key : toPkcs8(key, publicKey), publicKey);
            }
        }
        throw new IllegalArgumentException("The file has no key in PEM format." + KEY_HINT);
    }

    private static Matcher blocks(byte[] file) {
        return BLOCK.matcher(new String(file, StandardCharsets.US_ASCII));
    }

    private static PrivateKey decode(byte[] pkcs8, PublicKey publicKey) {
        try {
            PrivateKey key =
                    KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            if (!isPair(key, publicKey)) {
                throw new IllegalArgumentException("The key does not match the certificate.");
            }
            return key;
        } catch (GeneralSecurityException mayQuoteTheKey) {
            throw new IllegalArgumentException("The key cannot be read." + KEY_HINT);
        }
    }

    private static boolean isPair(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
        if (key instanceof RSAKey rsa && publicKey instanceof RSAKey publicRsa) {
            return rsa.getModulus().equals(publicRsa.getModulus());
        }
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "DSA" -> "SHA256withDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update((byte) 1);
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update((byte) 1);
        return signature.verify(signed);
    }

    /** PKCS #8 is a version, an algorithm identifier and the bare key. The public key begins with that identifier. */
    private static byte[] toPkcs8(byte[] bareKey, PublicKey publicKey) {
        byte[] info = publicKey.getEncoded();
        int start = 2 + Math.max(0, Byte.toUnsignedInt(info[1]) - DER_LONG_LENGTH);
        byte[] algorithm = Arrays.copyOfRange(info, start, start + 2 + Byte.toUnsignedInt(info[start + 1]));
        return der(DER_SEQUENCE, der(DER_INTEGER, new byte[1]), algorithm, der(DER_OCTET_STRING, bareKey));
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        int lengthBytes = Math.max(1, Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length >= DER_LONG_LENGTH) {
            out.write(DER_LONG_LENGTH + lengthBytes);
        }
        for (int i = lengthBytes - 1; i >= 0; i--) {
            out.write(length >> (i * Byte.SIZE));
        }
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
