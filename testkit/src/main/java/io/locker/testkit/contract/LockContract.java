package io.locker.testkit.contract;

import io.locker.spi.TimeSource;
import io.locker.testkit.SkippedTestCleanupInterceptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The suite that every backend must pass. A backend's test class extends it and only needs to create the subject.
 *
 * <p>A test is skipped, with a reason, if it needs a {@linkplain io.locker.spi.Capabilities capability} that the
 * backend lacks or a feature that the subject does not support. After each test, all clients are closed, no thread may
 * have died of an exception, and the backend must be empty.
 *
 * <p>When a randomized test fails, it prints {@code -Dcontract.seed=...}; pass this option to replay it.
 *
 * <p>A test states what it needs, such as {@code fixture().requires(Capability.FIFO)}. The subject of a slow store
 * returns false from {@code supportsManyWrites()}. None of Locker's backends excludes a test by name.
 */
@Timeout(180)
@ExtendWith({SkippedTestCleanupInterceptor.class, TestThreadGroup.Each.class})
@Execution(ExecutionMode.CONCURRENT)
@Tag("lock-contract")
public abstract class LockContract {
    private ContractFixture fixture;

    /** Constructor for subclasses to call. */
    protected LockContract() {}

    /**
     * Creates an empty backend for one test.
     *
     * @return the subject, closed after the test
     * @throws Exception if it cannot be created, which fails the test
     */
    protected abstract LockSubject newSubject() throws Exception;

    /**
     * Returns the clock of all clients. It must keep pace with the clock of the backend. With a
     * {@link io.locker.testkit.SkippingTime}, the tests of leases skip most of their waiting.
     *
     * @return the system clock, unless overridden
     */
    protected TimeSource clock() {
        return TimeSource.system();
    }

    @BeforeEach
    final void setTheScene() throws Exception {
        fixture = new ContractFixture(newSubject(), clock());
    }

    @AfterEach
    final void endTheScene() throws Exception {
        fixture.end();
    }

    @Nested
    @RunsOnEveryBackend
    class Exclusive extends ExclusiveContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class Waiting extends WaitingContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    @RunsOnEveryBackend
    class Loss extends LossContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class Lease extends LeaseContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    @RunsOnEveryBackend
    class Crash extends CrashContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class Retry extends RetryContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class Shared extends SharedContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class Upgrade extends UpgradeContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class Semaphore extends SemaphoreContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class Ticket extends TicketContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class MultiLock extends MultiLockContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    @RunsOnEveryBackend
    class Inspection extends InspectionContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class Hold extends HoldFeaturesContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class Releasing extends AsyncReleaseContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    @RunsOnEveryBackend
    class Merging extends MergeContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    @RunsOnEveryBackend
    class SingleFlights extends SingleFlightContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class KeptLocks extends KeptLockContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    @Tag(RunsReducedContract.PROCESSES)
    class KeeperProcesses extends KeptLockProcessContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class JucLock extends JucLockContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class Jobs extends JobContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class Shards extends ShardContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    class Election extends ElectionContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    @Execution(ExecutionMode.SAME_THREAD) // each test can occupy the whole server
    class Scale extends ScaleContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    @Tag(RunsReducedContract.PROCESSES)
    class Processes extends ProcessContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }

    @Nested
    @Tag(RunsReducedContract.PROCESSES)
    class Hammer extends HammerContract {
        @Override
        ContractFixture fixture() {
            return fixture;
        }
    }
}
