package io.locker.benchmarks.features;

import java.util.List;

/** A row of the table: a feature at one size. */
record Row(Feature feature, int size, String label) {
    static final Row PLAIN_LOCK = new Row(Feature.LOCK, 1, "a plain lock");

    static final List<Row> ALL = List.of(
            PLAIN_LOCK,
            new Row(Feature.SHARED, 0, "a shared lock"),
            new Row(Feature.SHARED, 100, "the same beside 100 holders"),
            new Row(Feature.PERMIT, 0, "a permit"),
            new Row(Feature.PERMIT, 100, "the same beside 100 holders"),
            new Row(Feature.MULTI, 2, "a multi-lock of 2 names"),
            new Row(Feature.MULTI, 500, "the same of 500 names"),
            new Row(Feature.TICK, 1, "a tick that runs"),
            new Row(Feature.TICK, 50, "the same, 50 jobs at once"),
            new Row(Feature.SKIP, 1, "a tick that is skipped"),
            new Row(Feature.SKIP, 50, "the same, 50 jobs at once"),
            new Row(Feature.ELECTION, 1, "an election"),
            new Row(Feature.ELECTION, 50, "the same, 50 candidates lead in turn"),
            new Row(Feature.FLIGHT, 1, "a single flight"),
            new Row(Feature.FLIGHT, 50, "the same, 50 callers at once"),
            new Row(Feature.MERGE, 1, "a merged operation"),
            new Row(Feature.MERGE, 50, "the same, 50 callers at once"),
            new Row(Feature.GUARD, 1, "a guarded write of a row"),
            new Row(Feature.GUARD, 200, "the same of 200 rows"),
            new Row(Feature.LIST, 10, "a listing of 10 locks"),
            new Row(Feature.LIST, 1_000, "the same of 1,000 locks"));
}
