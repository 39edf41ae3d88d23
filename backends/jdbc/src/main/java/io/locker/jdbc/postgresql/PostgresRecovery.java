package io.locker.jdbc.postgresql;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.jdbc.connection.SchemaRepair;
import io.locker.spi.LockRecord;
import io.locker.spi.SwapResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Runs requests so that a running client recovers when the database comes back empty or restored. */
final class PostgresRecovery implements SchemaRepair.Schema {
    private final PostgresSchema schema;
    private final PostgresEpoch epoch;
    private final SchemaRepair repair;

    PostgresRecovery(PostgresSchema schema, PostgresEpoch epoch, SchemaRepair.Policy policy) {
        this.schema = schema;
        this.epoch = epoch;
        repair = new SchemaRepair(this, policy, Duration.ZERO);
    }

    /** Holds requests back until a restore has finished. */
    void awaitRestore() {
        repair.awaitRestore();
    }

    /** Runs a request. If the schema is gone or does not suit the server, repairs it and runs the request again. */
    <T> T withSchema(Supplier<T> request) {
        try {
            return repair.run(request);
        } catch (BackendUnavailableException | NotPermittedException e) {
            if (!PostgresErrors.isTimelineHidden(e)) {
                throw e;
            }
            schema.adaptToHiddenTimeline();
            return repair.run(request);
        }
    }

    @Override
    public boolean isMissing(LockException e) {
        return PostgresErrors.isSchemaLost(e) && !PostgresErrors.isTimelineHidden(e);
    }

    @Override
    public SchemaRepair.Catalog inspect() {
        return schema.inspect();
    }

    @Override
    public void install() {
        schema.prepare();
    }

    /** A restored dump may be older than the optional functions. */
    @Override
    public void resume() {
        schema.prepareOptionalFunctions();
        epoch.verify();
    }

    /** A loss of data usually ends the previous session, so the epoch is verified before the next one opens. */
    boolean openSession(Supplier<Boolean> request) {
        return withSchema(() -> {
            epoch.verify();
            return request.get();
        });
    }

    LockRecord record(Supplier<LockRecord> request) {
        LockRecord record = withSchema(request);
        epoch.observe(record.revision());
        return record;
    }

    List<LockRecord> records(Supplier<List<LockRecord>> request) {
        List<LockRecord> records = withSchema(request);
        records.forEach(record -> epoch.observe(record.revision()));
        return records;
    }

    SwapResult swap(Supplier<SwapResult> request) {
        long floor = epoch.highest();
        return verified(withSchema(request), floor);
    }

    Map<Integer, SwapResult> swaps(Supplier<Map<Integer, SwapResult>> request) {
        long floor = epoch.highest();
        Map<Integer, SwapResult> results = withSchema(request);
        results.values().forEach(result -> verified(result, floor));
        return results;
    }

    private SwapResult verified(SwapResult result, long floor) {
        if (result.applied()) {
            epoch.verifyWritten(result.record().revision(), floor);
        }
        epoch.observe(result.record().revision());
        return result;
    }
}
