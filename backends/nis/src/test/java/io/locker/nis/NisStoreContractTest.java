package io.locker.nis;

import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The store contract on a real NIS master. */
@Tag("slow")
class NisStoreContractTest extends StoreContract {
    @TempDir
    private Path folder;

    @Override
    protected StoreSubject newSubject() throws IOException {
        NisTestDomain domain = new NisTestDomain(folder);
        return new StoreSubject() {
            @Override
            public StoreBackend open() {
                return domain.store(NisTestDomain.PATIENT);
            }

            @Override
            public void pass(Duration time) {
                Await.letPass(time);
            }

            @Override
            public boolean supportsManyWrites() {
                return false;
            }

            @Override
            public void close() {
                domain.close();
            }
        };
    }
}
