package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.jdbc.connection.SwapRequest;
import io.locker.jdbc.failover.ServerConditions;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.spi.SwapResult;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Several swaps in one transaction, on a server whose commits would not wait for the disk by themselves. */
@Tag("ci")
final class PostgresBatchTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private final PostgresTestSchema testSchema = PostgresTestSchema.shared();
    private final StoreBackend other = testSchema.open();
    private final PostgresRequestSender calls = new PostgresRequestSender(
            PostgresTestSchema.pool(PostgresAddress.of(
                    BackendUri.parse(testSchema.address("options=-c%20synchronous_commit%3Doff")), null)),
            new PostgresErrors("test"),
            LONG);
    private final PostgresRecordStore store =
            new PostgresRecordStore(calls, testSchema.schema(), true, new PostgresWakeKey(), ServerConditions.NONE);

    @AfterEach
    void close() {
        calls.close();
        other.close();
        testSchema.close();
    }

    private static Swap creation(String name) {
        return new Swap(new LockName(name), 0, "new " + name, new Taken(List.of(), true), Set.of());
    }

    /** Creates a document, and returns the swap that removes it. */
    private Swap removal(String name) {
        long revision = other.compareAndSet(creation(name)).record().revision();
        return new Swap(new LockName(name), revision, null, Taken.NOTHING, Set.of());
    }

    private String post(String name) {
        return other.post(new LockName(name), List.of("request"), Set.of())
                .inbox()
                .get(0)
                .id();
    }

    private Map<LockName, SwapResult> send(Swap... swaps) {
        List<SwapRequest> requests = Stream.of(swaps)
                .map(swap -> new SwapRequest(swap, swap.document() != null, calls.deadline()))
                .toList();
        return store.sendBatch(requests).entrySet().stream()
                .collect(Collectors.toMap(result -> swaps[result.getKey()].name(), Map.Entry::getValue));
    }

    @Test
    void eachSwapGetsTheResultThatItWouldGetAlone() {
        Swap stale = new Swap(removal("kinds/stale").name(), 1, null, Taken.NOTHING, Set.of());
        Swap awaited = removal("kinds/awaited");
        Swap handOver = new Swap(
                new LockName("kinds/handed"),
                removal("kinds/handed").expected(),
                "next",
                Taken.of(List.of(post("kinds/handed"))),
                Set.of("no\"body\\", "else"));
        removal("kinds/held");
        post("kinds/awaited");
        post("kinds/overtaking");

        Map<LockName, SwapResult> results = send(
                creation("kinds/held"),
                creation("kinds/free"),
                stale,
                awaited,
                removal("kinds/released"),
                creation("kinds/overtaking"),
                handOver);

        assertThat(results).hasSize(7).allSatisfy((name, result) -> {
            assertThat(result.applied())
                    .isEqualTo(Set.of("kinds/free", "kinds/awaited", "kinds/released", "kinds/handed")
                            .contains(name.value()));
            assertThat(result.record())
                    .usingRecursiveComparison()
                    .ignoringFields("now")
                    .isEqualTo(other.read(name));
        });
        assertThat(other.read(new LockName("kinds/free")).revision())
                .isGreaterThan(handOver.expected())
                .isLessThan(removal("kinds/later").expected());
    }

    @Test
    void aSwapThatWronglyAssumesNoContentionGetsTheRecord() {
        Swap stale = new Swap(removal("one/stale").name(), 1, null, Taken.NOTHING, Set.of());
        Map<Swap, Boolean> applied = Map.of(
                creation("one/free"),
                true,
                removal("one/released"),
                true,
                removal("one/awaited"),
                true,
                stale,
                false,
                creation("one/held"),
                false,
                creation("one/overtaking"),
                false);
        removal("one/held");
        Stream.of("one/awaited", "one/awaited", "one/overtaking").forEach(this::post);

        applied.forEach((swap, expected) -> {
            SwapResult result = other.compareAndSet(swap);

            assertThat(result.applied()).as("%s", swap).isEqualTo(expected);
            assertThat(result.record())
                    .usingRecursiveComparison()
                    .ignoringFields("now")
                    .isEqualTo(other.read(swap.name()));
        });
    }

    @Test
    void aLockThatAnotherTransactionIsChangingIsLeftOut() throws SQLException {
        LockName blocked = new LockName("batch/blocked");

        PostgresTestSchema.BlockingTransaction.during(
                testSchema,
                blocked,
                () -> assertThat(send(creation(blocked.value()), creation("batch/free")))
                        .containsOnlyKeys(new LockName("batch/free")));

        assertThat(other.read(blocked).isEmpty()).isTrue();
    }

    @Test
    void aRowLockedElsewhereEndsTheBatchWithoutAChange() throws SQLException {
        Swap locked = removal("batch/locked");
        try (Connection connection = testSchema.connect();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("select from " + testSchema.schema() + ".locker_lock for update");

            assertThatThrownBy(() -> send(creation("batch/beside"), locked))
                    .isInstanceOf(BackendUnavailableException.class);
        }
        assertThat(other.names("", "", 10)).containsExactly(locked.name());
    }

    @Test
    void onlyABatchOfReleasesDoesNotWaitForTheDisk() {
        List<Swap> removals =
                Stream.of("batch/a", "batch/b", "batch/c").map(this::removal).toList();
        testSchema.noteCommits();

        send(removals.get(0), removals.get(1));
        send(removals.get(2), creation("batch/d"));

        assertThat(testSchema.notedCommits()).containsExactly("DELETE off", "DELETE off", "INSERT on", "DELETE on");
    }

    @Test
    void aSchemaWithoutTheFunctionWorksAndOnlyItsOwnerAddsIt() throws Exception {
        String function = "select to_regproc('SCHEMA.locker_swap_batch') is not null";
        testSchema.run(
                "drop function SCHEMA.locker_swap_batch",
                "create role SCHEMA",
                "grant usage on schema SCHEMA to SCHEMA",
                "grant all on all tables in schema SCHEMA to SCHEMA",
                "grant usage on all sequences in schema SCHEMA to SCHEMA");
        try (Locker user = Locker.open(testSchema.address("options=-c%20role%3D" + testSchema.schema()))) {
            user.lock("batch/user").acquire().release();
        } finally {
            testSchema.run("drop owned by SCHEMA", "drop role SCHEMA");
        }
        assertThat(testSchema.queryColumn(function)).containsExactly("f");

        testSchema.open().close();

        assertThat(testSchema.queryColumn(function)).containsExactly("t");
    }
}
