package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mistake in Kafka's own settings for TLS or SASL is reported with its reason, and without any password. */
final class KafkaClientSettingsTest {
    private static final String SECRET = "treasure";
    private static final String TRUST_STORE = "security.protocol=SSL&ssl.truststore.location=";
    private static final String SASL = "security.protocol=SASL_SSL&sasl.mechanism=PLAIN";

    @TempDir
    private Path folder;

    /** The client fails before it connects, so a silent port stands for the broker. */
    private static void assertReason(String parameters, String reason) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "kafka://127.0.0.1:" + silent.getLocalPort() + "/locker?" + parameters;

            assertThatThrownBy(() -> Locker.open(address).close())
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("The Kafka client settings are invalid.")
                    .hasMessageContaining(reason)
                    .satisfies(e -> assertThat(StackTraceText.all(e)).doesNotContain(SECRET));
        }
    }

    @Test
    void aMissingTrustStoreIsNamed() throws IOException {
        assertReason(TRUST_STORE + folder.resolve("absent.p12"), "absent.p12");
    }

    @Test
    void aTrustStoreWithAnotherPasswordIsNamed() throws IOException, GeneralSecurityException {
        Path file = folder.resolve("trust.p12");
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "another".toCharArray());
        }

        assertReason(TRUST_STORE + file + "&ssl.truststore.password=" + SECRET, "trust.p12");
    }

    @Test
    void aMissingLoginNamesItsSetting() throws IOException {
        assertReason(SASL, "sasl.jaas.config");
    }

    @Test
    void aLoginModuleThatCannotBeLoadedIsNamed() throws IOException {
        assertReason(SASL + "&sasl.jaas.config=shop.Login%20required%20password=" + SECRET + "%3B", "shop.Login");
    }
}
