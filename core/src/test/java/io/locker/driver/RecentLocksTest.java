package io.locker.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a client remembers of the locks that it has used. */
final class RecentLocksTest {
    private final RecentLocks recent = new RecentLocks();

    private static LockName job(int number) {
        return new LockName("job/" + number);
    }

    @Test
    void theLockThatWasUnusedLongestMakesRoom() {
        IntStream.range(0, RecentLocks.MOST).forEach(i -> recent.add(job(i), 0));
        recent.add(job(0), 0);
        recent.add(job(RecentLocks.MOST), 0);

        assertThat(recent.trim(1)).isFalse();
        assertThat(recent.usedSince(0))
                .hasSize(RecentLocks.MOST)
                .contains(job(0))
                .doesNotContain(job(1));
    }

    @Test
    void recentlyUsedLocksAreKeptEvenBeyondTheLimit() {
        IntStream.range(0, 1_000).forEach(i -> recent.add(job(i), i));

        assertThat(recent.trim(400)).isTrue();
        assertThat(recent.usedSince(0)).hasSize(600 + RecentLocks.MOST).endsWith(job(999));
    }

    @Test
    void usedSinceOmitsLocksThatWereLastUsedEarlier() {
        recent.add(job(0), 0);
        recent.add(job(1), 5);

        assertThat(recent.usedSince(0)).containsExactly(job(0), job(1));
        assertThat(recent.usedSince(1)).containsExactly(job(1));
    }
}
