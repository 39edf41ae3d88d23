package io.locker.jobs.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The record of ticks stays small, forgets no tick, and does not cover the time up to a wrong date. */
final class StartedTicksTest {
    private final StartedTicks ticks = new StartedTicks();

    @Test
    void consecutiveTicksShareOneRange() {
        LongStream.of(10, 20, 30, 60).forEach(tick -> ticks.add(tick, tick + 10));

        assertThat(ticks.encode()).isEqualTo("locker ticks/1 10,30,40 60,60,70");
        assertThat(LongStream.of(0, 35, 40, 65).filter(ticks::contains)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void noTickIsForgottenInAnyOrder(long seed) {
        Random random = new Random(seed);
        List<Long> started = new ArrayList<>();
        for (long now = 0; now < 1_000; now++) {
            long tick = now * 3 + random.nextInt(40) + (random.nextInt(3) - 1) * 100_000L;
            if (!ticks.contains(tick)) {
                ticks.add(tick, tick + random.nextInt(4));
                started.add(tick);
            }
        }

        assertThat(started)
                .as("seed %d", seed)
                .doesNotHaveDuplicates()
                .allMatch(StartedTicks.decode(ticks.encode()).orElseThrow()::contains);
        assertThat(ticks.encode().split(" ", -1)).hasSize(2 + StartedTicks.MAX_RANGES);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void manyTicksOfAClockFarAheadSuppressNoOthers(int announcedStep) {
        for (long now = 0; now < 600; now++) {
            long tick = now >= 200 && now < 400 ? now + 10_000 : now;
            assertThat(ticks.contains(tick)).as("tick %d", tick).isFalse();
            ticks.add(tick, tick + announcedStep);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"mine", "locker ticks/1 ", "locker ticks/1 1,2", "locker ticks/1 1,2,x", "locker ticks/2 1,2,3"})
    void anUnrelatedValueDecodesToEmpty(String text) {
        assertThat(StartedTicks.decode(text)).isEmpty();
    }
}
