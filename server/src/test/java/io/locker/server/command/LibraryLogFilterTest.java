package io.locker.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class LibraryLogFilterTest {
    private static final String TRANSPORT = "com.alipay.sofa.common.log";
    private static final String RAFT = "com.alipay.sofa.jraft.core.NodeImpl";

    private final AtomicLong now = new AtomicLong();
    private final LibraryLogFilter filter = new LibraryLogFilter(now::get);

    private static LogRecord severe(String logger, String message, @Nullable Throwable cause) {
        LogRecord entry = new LogRecord(Level.SEVERE, message);
        entry.setLoggerName(logger);
        entry.setThrown(cause == null ? null : new ExecutionException(cause));
        return entry;
    }

    @Test
    void attemptsToReachANodeThatIsDownAreNotLogged() {
        assertThat(filter.isLoggable(severe(TRANSPORT, "failed", new ConnectException())))
                .isFalse();
        assertThat(filter.isLoggable(severe(RAFT, "Fail to connect b:7422", null)))
                .isFalse();
    }

    @Test
    void aNodeThatStartsIsNotLoggedButOneOfAnotherClusterIs() {
        String failure = "Fail to issue RPC to b:7422, consecutiveErrorTimes=1, error=";
        Status starts = new Status(RaftError.ENOENT, "The node is starting, or belongs to another cluster.");
        Status foreign = new Status(RaftError.EPERM, "The node belongs to another cluster.");

        assertThat(filter.isLoggable(severe(RAFT, failure + starts, null))).isFalse();
        assertThat(filter.isLoggable(severe(RAFT, failure + foreign, null))).isTrue();
    }

    @Test
    void anUnknownHostIsOneLineWithItsCause() {
        LogRecord entry = severe(TRANSPORT, "failed", new UnknownHostException("b"));

        assertThat(filter.isLoggable(entry)).isTrue();
        assertThat(entry.getMessage()).contains("UnknownHostException: b");
        assertThat(entry.getLevel()).isEqualTo(Level.WARNING);
        assertThat(entry.getThrown()).isNull();
    }

    @Test
    void aBugKeepsItsStackTrace() {
        LogRecord entry = severe(RAFT, "Fail to connect b:7422", new IllegalStateException());

        assertThat(filter.isLoggable(entry)).isTrue();
        assertThat(entry.getThrown()).isNotNull();
    }

    @Test
    void onlyRepeatedLibraryMessagesAreSuppressedAndCounted() {
        for (int i = 0; i < 4; i++) {
            assertThat(filter.isLoggable(severe(RAFT, "busy " + i, null))).isEqualTo(i == 0);
            assertThat(filter.isLoggable(severe("io.locker.audit", "denied", null)))
                    .isTrue();
        }
        now.addAndGet(LibraryLogFilter.REPEAT_AFTER.toNanos());
        LogRecord later = severe(RAFT, "busy 9", null);

        assertThat(filter.isLoggable(later)).isTrue();
        assertThat(later.getMessage()).isEqualTo("busy 9 suppressed=3");
    }
}
