package io.locker.jdbc.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.compatibility.ReleasedData;
import io.locker.testsupport.compatibility.ReleasesWith;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Opens the directory that a killed process of each release left behind, with its write-ahead log. */
class FileReleasedDataTest {

    @ParameterizedTest
    @ReleasesWith("data.zip")
    void theLocksAreReadAndPassOnWithGreaterTokens(String release, @TempDir Path directory) throws Exception {
        ReleasedData data = ReleasedData.named(release);
        String address = "file:" + data.extractTo(directory);

        try (StoreBackend store = (StoreBackend) new FileBackendProvider()
                .open(new BackendProvider.OpenRequest(BackendUri.parse(address), Await.SOON, TimeSource.system()))) {
            data.assertMatches(store);
        }
        try (Locker locker = Locker.open(address);
                Hold hold = locker.lock("orders/42").acquire(AcquireOptions.within(Await.SOON))) {
            assertThat(hold.token().value()).isGreaterThan(data.greatestToken());
        }
    }
}
