package io.locker.mongodb;

import static io.locker.internal.store.BulkWriteStore.Outcome.PLACEHOLDER;
import static io.locker.internal.store.BulkWriteStore.Outcome.SKIPPED;
import static io.locker.internal.store.BulkWriteStore.Outcome.UNKNOWN;
import static io.locker.internal.store.BulkWriteStore.Outcome.WRITTEN;
import static io.locker.mongodb.MongoBulkWriteTest.creation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoNamespace;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.versioned.StoreRunner;
import io.locker.versioned.StoreRunner.Kind;
import java.time.Duration;
import java.util.List;
import org.bson.BsonDocument;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Responses that only an imitation of MongoDB sends. */
final class MongoBatchTest {
    private static final Write ONE = Write.replacement("l1", "old", "next");
    private static final Write TWO = Write.replacement("l2", "old", "next");

    private final MongoErrors errors = new MongoErrors(new MongoNamespace("a.b"), List.of(), password -> {
        throw new AssertionError("The test needs no client.");
    });

    @AutoClose
    private final StoreRunner runner =
            new StoreRunner("test", MongoTestStore.request("mongodb://host", MongoTestStore.TIMEOUT), 1, 1);

    @Test
    void anInsertedReplacementIsUnknownAndSparesTheOtherWrites() {
        assertThat(results("{n: 4, upserted: [{index: 0}, {index: 3}]}", creation("l0", 1), ONE, TWO))
                .extracting(Result::outcome)
                .containsExactly(WRITTEN, UNKNOWN, WRITTEN);
    }

    @Test
    void anErrorKeepsItsCodeAndText() {
        List<Result> results = results("{n: 1, writeErrors: [{index: 0, code: 8, errmsg: 'Disk trouble'}]}", ONE, TWO);

        assertThat(results).extracting(Result::outcome).containsExactly(UNKNOWN, WRITTEN);
        assertThat(results.get(0).failure()).hasMessageContaining("code=8 detail=Disk trouble");
    }

    @Test
    void aThrottledReplacementIsSkippedAndPausesTheClient() {
        assertThat(results("{n: 1, writeErrors: [{index: 1, code: 16500, errmsg: 'RetryAfterMs=30000'}]}", ONE, TWO))
                .extracting(Result::outcome)
                .containsExactly(WRITTEN, SKIPPED);

        assertThatThrownBy(() -> runner.run(Kind.WRITE, Duration.ofSeconds(1), attempt -> true))
                .hasMessageContaining("pauses its requests");
    }

    @Test
    void aThrottledValueLeavesItsPlaceholder() {
        String response = "{n: 1, upserted: [{index: 0}], writeErrors: [{index: 2, code: 16500, errmsg: 'Slow down'}]}";

        assertThat(results(response, creation("l0", 1)))
                .extracting(Result::outcome)
                .containsExactly(PLACEHOLDER);
    }

    /** The labels of a response say nothing about a statement, and the command must not run again. */
    @Test
    void anOverloadInTheMiddleOfABatchSparesTheWritesBeforeIt() {
        String response = "{n: 2, upserted: [{index: 0}], writeErrors: [{index: 3, code: 462, errmsg: 'Overloaded'}],"
                + " errorLabels: ['SystemOverloadedError', 'RetryableError']}";

        assertThat(results(response, creation("l0", 1), ONE, TWO))
                .extracting(Result::outcome)
                .containsExactly(WRITTEN, UNKNOWN, SKIPPED);
    }

    private List<Result> results(String response, Write... writes) {
        MongoBatch batch = new MongoBatch(List.of(writes));
        return runner.run(
                Kind.WRITE,
                MongoTestStore.TIMEOUT,
                attempt -> batch.results(BsonDocument.parse(response), error -> errors.translate(error, attempt)));
    }
}
