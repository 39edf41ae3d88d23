package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TokenFloorTest {
    private static LockName job(int number) {
        return new LockName("job/" + number);
    }

    @Test
    void withGlobalRevisionsAllLocksShareTheHighestToken() {
        TokenFloor floor = new TokenFloor(true);
        floor.raise(job(0), 9);
        floor.raise(job(1), 5);

        assertThat(floor.of(job(2))).isEqualTo(9);
    }

    @Test
    void withPerLockRevisionsTheLatestTenThousandLocksAreTracked() {
        TokenFloor floor = new TokenFloor(false);
        for (int i = 1; i <= 30_000; i++) {
            floor.raise(job(i), i);
            floor.raise(job(0), 30_001 - i);
        }

        assertThat(floor.of(job(0))).isEqualTo(30_000);
        assertThat(IntStream.rangeClosed(20_002, 30_000)).allMatch(i -> floor.of(job(i)) == i);
        assertThat(IntStream.rangeClosed(1, 18_000)).allMatch(i -> floor.of(job(i)) == 0);
    }
}
