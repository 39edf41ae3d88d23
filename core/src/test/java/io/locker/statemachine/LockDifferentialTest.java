package io.locker.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The real lock against the naive one, under random operations in random writes. */
@Tag("ci")
class LockDifferentialTest {
    private static final List<LockMode> MODES = List.of(LockMode.values());
    private static final List<String> SESSIONS = List.of("a", "b", "c", "d");
    private static final int WRITES = 60;

    @Test
    void theLockDoesWhatTheNaiveOneDoes() {
        SeededTestRunner.run(LockDifferentialTest.class, 1_000, random -> run(random, NaiveLock.Bug.NONE));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aPlantedBugIsFound(NaiveLock.Bug bug) {
        assertThat(SeededTestRunner.firstFailure(500, random -> run(random, bug)))
                .isPositive();
    }

    private static void run(Random random, NaiveLock.Bug bug) {
        LockComparison twins = new LockComparison(bug);
        int limit = random.nextInt(3) == 0 ? 3 : 0;
        long now = 1_000;
        for (int i = 0; i < WRITES; i++) {
            now += random.nextInt(3);
            List<ComparedOperation> ops = new ArrayList<>();
            for (int n = random.nextInt(4) == 0 ? 3 : 1; n > 0; n--) {
                ops.add(op(random, limit, now));
            }
            twins.write(random.nextInt(8) == 0 ? 0 : now, ops);
        }
        endsIdle(twins, now);
    }

    private static void endsIdle(LockComparison twins, long now) {
        SESSIONS.forEach(session -> twins.write(now, List.of(ComparedOperation.dropSession(session))));
        twins.write(now * 10, List.of(ComparedOperation.advance()));
        assertThat(twins.lock().isIdle()).isTrue();
    }

    private static ComparedOperation op(Random random, int limit, long now) {
        ClaimId id = id(random);
        return switch (random.nextInt(21)) {
            case 0, 1, 2, 3, 4, 5 -> ComparedOperation.acquire(claim(random, id, limit));
            case 6 -> ComparedOperation.tryAcquire(claim(random, id, limit));
            case 7, 8 -> ComparedOperation.withdraw(id);
            case 9, 10, 11 -> ComparedOperation.release(id, 0);
            case 12 -> ComparedOperation.release(id, now + random.nextInt(6));
            case 13, 14, 15 -> ComparedOperation.convert(id, MODES.get(random.nextInt(3)));
            case 16 -> ComparedOperation.settle(id, results(random));
            case 17 ->
                ComparedOperation.attach(id, random.nextInt(4) == 0 ? "" : "v" + now, random.nextInt(3) * (now + 2));
            case 18 -> ComparedOperation.dropSession(id.session());
            case 19 -> ComparedOperation.tryConvert(id, MODES.get(random.nextInt(3)));
            default -> random.nextInt(4) == 0 ? ComparedOperation.breakHolds() : ComparedOperation.advance();
        };
    }

    private static ClaimId id(Random random) {
        return new ClaimId(SESSIONS.get(random.nextInt(SESSIONS.size())), 1 + random.nextInt(2));
    }

    private static Claim claim(Random random, ClaimId id, int limit) {
        int asked = random.nextInt(20) == 0 ? 5 : limit;
        Demand demand =
                asked > 0 ? Demand.permits(1 + random.nextInt(asked), asked) : Demand.of(MODES.get(random.nextInt(3)));
        return new Claim(id, demand, ClaimOrigin.NONE, random.nextBoolean() ? "work" : "", List.of());
    }

    private static Map<ClaimId, String> results(Random random) {
        Map<ClaimId, String> results = new LinkedHashMap<>();
        results.put(id(random), "first");
        results.put(id(random), "second");
        return results;
    }
}
