package io.locker.benchmarks.features;

import io.locker.api.Hold;
import io.locker.api.MultiHold;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Prepares the calls on one backend. Its own client, whose requests are not counted, plays everybody else: the other
 * holders, the holder of the listed locks, and the instance that was first to run a tick.
 */
final class Stage implements AutoCloseable {
    /** A merge point that is used again at once still has its lock, and would send no request at all. */
    private static final Set<Feature> ON_NEW_NAMES = Set.of(Feature.LOCK, Feature.MULTI, Feature.MERGE);

    private final String prefix = UUID.randomUUID().toString().substring(0, 8) + "/";
    private final Instant firstTick = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(27));
    private final JavaCaller others;
    private final Map<Api, Integer> ticks = new EnumMap<>(Api.class);
    private final List<Hold> singles = new ArrayList<>();
    private final List<MultiHold> listed = new ArrayList<>();
    private int names;

    Stage(String address, String database) {
        others = new JavaCaller(new Caller.Setup(address, database, ""));
    }

    /** Acquires the locks that the calls of the rows are to find held. They stay held until this stage is closed. */
    void hold(List<Row> rows) throws InterruptedException {
        for (Row row : rows) {
            String name = nameOf(row);
            if (row.feature() == Feature.LIST) {
                listed.add(others.acquireAll(new Call(Feature.MULTI, row.size(), name, firstTick)));
            }
            for (int holder = 0; holder < row.size(); holder++) {
                if (row.feature() == Feature.SHARED) {
                    singles.add(others.locker().lock(name).shared().acquire());
                } else if (row.feature() == Feature.PERMIT) {
                    singles.add(others.locker().semaphore(name, Call.LIMIT).acquire(1));
                }
            }
        }
    }

    /** Returns the prefix of the names of an interface's jobs. */
    String job(Api api) {
        return prefix + api.title() + "-job";
    }

    /** Returns the next call of a row. For a skipped tick, the other client runs the tick first. */
    Call next(Row row, Api api) throws Exception {
        Feature feature = row.feature();
        if (!feature.isJob()) {
            boolean isNew = row.size() == 0 || ON_NEW_NAMES.contains(feature);
            return new Call(feature, row.size(), isNew ? prefix + names++ + "-" : nameOf(row), firstTick);
        }
        Instant tick = firstTick.plus(Duration.ofDays(ticks.merge(api, 1, Integer::sum) - 1));
        if (feature == Feature.SKIP) {
            others.perform(new Call(Feature.TICK, row.size(), job(api), tick));
        }
        return new Call(feature, row.size(), job(api), tick);
    }

    private String nameOf(Row row) {
        return prefix + row.feature().title() + row.size() + "-";
    }

    @Override
    public void close() {
        singles.forEach(Hold::close);
        listed.forEach(MultiHold::close);
        others.close();
    }
}
