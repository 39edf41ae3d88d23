package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.spi.StoreBackend;
import io.locker.testkit.compatibility.ReleasedData;
import java.io.IOException;
import java.util.Base64;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads the keys that each release wrote into a server, and reads them. */
class EtcdReleasedDataTest {

    @ParameterizedTest
    @ValueSource(strings = "54d2a9c5")
    void theLocksAreRead(String release) throws IOException {
        ReleasedData data = ReleasedData.named(release);
        try (EtcdTestStore etcd = EtcdTestStore.shared()) {
            for (ReleasedData.StoredValue stored : data.values()) {
                etcd.call(
                        "kv/put",
                        "{'key':'%s','value':'%s'}"
                                .formatted(base64(etcd.path() + stored.key()), base64(stored.value())));
            }

            try (StoreBackend store = etcd.open()) {
                data.assertMatches(store, name -> "/locks/" + name.value());
            }
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
