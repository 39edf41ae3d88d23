package io.locker.jdbc.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.spi.BackendUri;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Swaps of several threads in one transaction. */
final class FileSwapSenderTest {
    @TempDir
    private Path directory;

    private SqliteTransactionRunner writer;
    private FileSwapSender swaps;

    private void open(Duration timeout) {
        FileDatabase database = new FileDatabase(FileAddress.of(BackendUri.parse("file:" + directory)), timeout, true);
        writer = database.connection(FileDatabase.Durability.DISK);
        swaps = new FileSwapSender(writer, new FileWakeUpPoller(writer, () -> {}, Duration.ofSeconds(1)), timeout);
    }

    @BeforeEach
    void openPatiently() {
        open(Duration.ofMinutes(5));
    }

    @AfterEach
    void close() {
        writer.close();
    }

    private static Swap creation(String name) {
        return new Swap(new LockName(name), 0, name, Swap.Taken.NOTHING, Set.of());
    }

    /** Keeps the connection until all swaps wait for it, in this order. */
    private List<FutureTask<SwapResult>> together(String... names) {
        return writer.inTurn(() -> Stream.of(names)
                .map(name -> {
                    FutureTask<SwapResult> swap = new FutureTask<>(() -> swaps.compareAndSet(creation(name), true));
                    Thread thread = new Thread(swap);
                    thread.start();
                    Await.until("the swap waits", () -> thread.getState() == Thread.State.TIMED_WAITING);
                    return swap;
                })
                .toList());
    }

    private List<LockName> stored() {
        return writer.read(sql -> new FileRecordStore(sql).names("", "", 10));
    }

    @Test
    void eachSwapGetsItsOwnResultAndOnlyOneWinsALock() throws Exception {
        List<FutureTask<SwapResult>> group = together("a", "b", "a");

        assertThat(Await.get(group.get(0)).applied()).isTrue();
        assertThat(Await.get(group.get(1)).record().document()).isEqualTo("b");
        assertThat(Await.get(group.get(2)).applied()).isFalse();
    }

    @Test
    void aSwapThatFailsDoesNotFailTheOthersOfItsGroup() throws Exception {
        writer.write(sql -> sql.change("create trigger fault before insert on locker_lock when new.name = 'b'"
                + " begin select raise(abort, 'planted'); end"));

        List<FutureTask<SwapResult>> group = together("a", "b", "c");

        assertThat(Await.get(group.get(0)).applied()).isTrue();
        assertThatThrownBy(() -> Await.get(group.get(1))).hasCauseInstanceOf(BackendUnavailableException.class);
        assertThat(Await.get(group.get(2)).applied()).isTrue();
        assertThat(stored()).containsExactly(new LockName("a"), new LockName("c"));
    }

    @Test
    void aPauseWithinTheTimeoutFailsNoSwapOfAGroup() throws Exception {
        List<FutureTask<SwapResult>> group;
        try (Connection other = FileDatabaseInspector.connect(directory);
                Statement statement = other.createStatement()) {
            statement.execute("begin immediate");
            group = together("a", "b", "c");
            Await.always(Duration.ofSeconds(2), "all wait", () -> group.stream().noneMatch(FutureTask::isDone));
            statement.execute("rollback");
        }

        for (FutureTask<SwapResult> swap : group) {
            assertThat(Await.get(swap).applied()).isTrue();
        }
    }

    @Test
    void aReleaseDoesNotWaitForTheDiskAndTheNextGrantDoes() {
        writer.write(sql -> sql.change("create temp table noted (what text)"));
        for (String change : List.of("insert", "delete")) {
            writer.write(sql -> sql.change("create temp trigger on_" + change + " after " + change + " on locker_lock"
                    + " begin insert into noted select '" + change + " ' || synchronous from pragma_synchronous; end"));
        }

        long revision = swaps.compareAndSet(creation("a"), true).record().revision();
        swaps.compareAndSet(new Swap(new LockName("a"), revision, null, Swap.Taken.NOTHING, Set.of()), false);
        swaps.compareAndSet(creation("a"), true);

        List<String> noted = writer.read(sql -> sql.all(row -> row.getString(1), "select what from noted"));
        assertThat(noted).containsExactly("insert 2", "delete 1", "insert 2");
    }

    @Test
    void aSwapThatTimedOutIsNotWrittenWithALaterOne() {
        open(Duration.ofMillis(50));
        FutureTask<SwapResult> late = new FutureTask<>(() -> swaps.compareAndSet(creation("late"), true));
        writer.inTurn(() -> {
            new Thread(late).start();
            return assertThatThrownBy(() -> Await.get(late)).hasCauseInstanceOf(BackendUnavailableException.class);
        });

        swaps.compareAndSet(creation("next"), true);

        assertThat(stored()).containsExactly(new LockName("next"));
    }

    @Test
    void aClientThatClosesWithManyLocksLeavesNone() throws InterruptedException {
        LockerOptions patient =
                LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Duration.ofMinutes(1));
        List<Hold> holds = new ArrayList<>();
        try (Locker locker = Locker.open("file:" + directory, patient)) {
            for (int i = 0; i < 300; i++) {
                holds.add(locker.lock("job/" + i).acquire());
            }
        }

        assertThat(holds).noneMatch(Hold::isValid);
        assertThat(stored()).isEmpty();
    }
}
