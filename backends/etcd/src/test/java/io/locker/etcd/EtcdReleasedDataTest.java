package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.spi.StoreBackend;
import io.locker.testsupport.compatibility.ReleasedData;
import io.locker.testsupport.compatibility.ReleasesWith;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;

/** Loads the keys that each release wrote into a server, and reads them. */
class EtcdReleasedDataTest {

    @ParameterizedTest
    @ReleasesWith("values.txt")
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
