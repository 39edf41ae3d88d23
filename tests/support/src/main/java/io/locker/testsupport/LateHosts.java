package io.locker.testsupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.testkit.Await;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Repeats a test's set-up if a host answered too late to be compared, as it may on a busy machine. The proof is the
 * client's own log. A test asks for it before it asserts anything, and no failed assertion is ever repeated.
 */
public final class LateHosts {
    private static final int TRIES = 3;
    private static final String FIELD = " late=";

    /** The hosts that the clients of this process have not waited for. */
    private static final Queue<String> LOGGED = new ConcurrentLinkedQueue<>();

    /** A logger keeps its settings only while it is reachable. */
    private static final List<Logger> LOGGERS = List.of(
            Logger.getLogger("io.locker.internal.hosts.WritableHosts"),
            Logger.getLogger("io.locker.redis.topology.PrimarySearch"));

    private final int known = LOGGED.size();

    private LateHosts() {
        for (Logger logger : LOGGERS) {
            logger.setLevel(Level.FINE);
            logger.setFilter(LateHosts::note);
        }
    }

    /** Notes the host that a record names as late, and lets only other records through. */
    private static boolean note(LogRecord record) {
        int field = record.getMessage().indexOf(FIELD);
        if (field >= 0) {
            LOGGED.add(record.getMessage().substring(field + FIELD.length()));
        }
        return field < 0;
    }

    private static final class LateSetUp extends RuntimeException {
        private static final long serialVersionUID = 1L;

        LateSetUp(List<String> hosts) {
            super("A host answered too late to be compared. hosts=" + hosts);
        }
    }

    /**
     * Runs a test, and starts it again if it ends in {@link #requireNoneOf}.
     *
     * @param test the test, which gets the hosts that are late during its run
     * @throws Await.OutOfTime if a host was late in each run
     */
    public static void repeatWhileLate(Consumer<LateHosts> test) {
        for (int run = 1; run <= TRIES; run++) {
            try {
                test.accept(new LateHosts());
                return;
            } catch (LateSetUp late) {
                System.out.println(late.getMessage() + " run=" + run);
            }
        }
        throw new Await.OutOfTime("A host answered too late in each run. runs=" + TRIES, null);
    }

    /**
     * Ends this run if a host of an address has been late in it.
     *
     * @param address an address whose hosts only this test uses
     */
    public void requireNoneOf(String address) {
        List<String> late =
                LOGGED.stream().skip(known).filter(address::contains).toList();
        if (!late.isEmpty()) {
            throw new LateSetUp(late);
        }
    }

    /**
     * Asserts that a new client which hears all hosts in time refuses them for now.
     *
     * @param address an address whose first writable host is stale
     * @param options the client's options
     */
    public static void assertRefused(String address, LockerOptions options) {
        repeatWhileLate(late -> {
            Throwable refusal =
                    catchThrowable(() -> Locker.open(address, options).close());
            if (refusal == null) {
                late.requireNoneOf(address);
            }
            assertThat(refusal)
                    .as("the refusal of a stale host")
                    .isInstanceOfSatisfying(
                            BackendUnavailableException.class,
                            e -> assertThat(e.mayPass()).isTrue())
                    .hasMessageContainingAll("separate servers", "read-only", "hosts=[");
        });
    }
}
