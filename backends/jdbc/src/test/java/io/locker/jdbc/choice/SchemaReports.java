package io.locker.jdbc.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;

/** Checks what a client and {@code locker doctor} say about stores in other schemas. */
final class SchemaReports {
    private static final Logger LOG = Logger.getLogger(StoreSurvey.class.getName());

    private SchemaReports() {}

    static void assertReported(String address, String... tables) {
        assertThat(warnings(address))
                .singleElement()
                .asString()
                .contains(tables)
                .contains("schema", "hint=");
        assertThat(findings(address)).singleElement().asString().contains(tables);
    }

    static void assertQuiet(String address) {
        assertThat(warnings(address)).isEmpty();
        assertThat(findings(address)).isEmpty();
    }

    static List<String> findings(String address) {
        return OneSetOfLocks.examine(address).stream()
                .filter(result -> result.status() == Checkup.Status.FINDING && result.check() == Check.EXCLUSION)
                .map(Checkup.Result::detail)
                .toList();
    }

    /** Opens a client, and takes a lock. Other tests log on other threads. */
    private static List<String> warnings(String address) {
        Thread caller = Thread.currentThread();
        List<String> messages = new ArrayList<>();
        Handler handler = new StreamHandler() {
            @Override
            public boolean isLoggable(LogRecord entry) {
                if (Thread.currentThread().equals(caller)) {
                    messages.add(entry.getMessage());
                }
                return false;
            }
        };
        LOG.addHandler(handler);
        try (Locker locker = Locker.open(address, OneSetOfLocks.PATIENT)) {
            locker.lock("job").tryAcquire().orElseThrow().close();
        } finally {
            LOG.removeHandler(handler);
        }
        return messages;
    }
}
