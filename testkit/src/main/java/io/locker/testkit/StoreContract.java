package io.locker.testkit;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The contract tests that every {@link io.locker.spi.StoreBackend} must pass.
 *
 * <p>A backend extends this class in its own tests and supplies the store.
 */
@Execution(ExecutionMode.CONCURRENT)
public abstract class StoreContract {

    /** Constructor for subclasses to call. */
    protected StoreContract() {}

    /**
     * Creates an empty store.
     *
     * @return the store, which the suite closes
     * @throws Exception if it cannot be created, which fails the test
     */
    protected abstract StoreSubject newSubject() throws Exception;

    @Nested
    class Documents extends StoreDocumentTests {
        @Override
        StoreSubject newSubject() throws Exception {
            return StoreContract.this.newSubject();
        }
    }

    @Nested
    class Inbox extends StoreInboxTests {
        @Override
        StoreSubject newSubject() throws Exception {
            return StoreContract.this.newSubject();
        }
    }

    @Nested
    class Names extends StoreNameTests {
        @Override
        StoreSubject newSubject() throws Exception {
            return StoreContract.this.newSubject();
        }
    }

    @Nested
    class Sessions extends StoreSessionTests {
        @Override
        StoreSubject newSubject() throws Exception {
            return StoreContract.this.newSubject();
        }
    }

    @Nested
    class WakeUps extends StoreWakeTests {
        @Override
        StoreSubject newSubject() throws Exception {
            return StoreContract.this.newSubject();
        }
    }

    @Nested
    class Races extends StoreRaceTests {
        @Override
        StoreSubject newSubject() throws Exception {
            return StoreContract.this.newSubject();
        }
    }

    @Nested
    class Batches extends StoreBatchTests {
        @Override
        StoreSubject newSubject() throws Exception {
            return StoreContract.this.newSubject();
        }
    }

    @Nested
    class Shortcuts extends StoreShortcutTests {
        @Override
        StoreSubject newSubject() throws Exception {
            return StoreContract.this.newSubject();
        }
    }
}
