package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.spi.StoreBackend;
import io.locker.testsupport.compatibility.ReleasedData;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads the keys that each release wrote into a server, and reads them. */
class EtcdReleasedDataTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "54d2a9c5",
                "691226e5",
                "abba17b7",
                "5f69d555",
                "c352309e",
                "40cde9f6",
                "d38c6225",
                "f2aa323e",
                "31ed0bea"
            })
    void theLocksAreRead(String release) throws IOException {
        ReleasedData data = ReleasedData.named(release);
        try (EtcdTestStore etcd = EtcdTestStore.shared()) {
            for (ReleasedData.StoredValue stored : data.values()) {
                etcd.call(
                        EtcdMethods.TXN,
                        EtcdRequests.txn(List.of(EtcdRequests.put(
                                etcd.path() + stored.key(), stored.value().getBytes(UTF_8)))));
            }

            try (StoreBackend store = etcd.open()) {
                data.assertMatches(store, name -> "/locks/" + name.value());
            }
        }
    }
}
