package io.locker.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

final class LockNamesTest {

    @Nested
    class AllNames {

        @Test
        void namesStayInOrderAcrossPages() throws InterruptedException {
            try (Locker locker = Locker.open("memory:", LockerOptions.defaults().withLease(Duration.ofMinutes(5)))) {
                List<String> taken = new ArrayList<>();
                for (int i : IntStream.range(0, 250).toArray()) {
                    taken.add(locker.lock("lock/" + (1000 + i)).acquire().name().value());
                }
                taken.add(locker.lock("other").acquire().name().value());
                List<String> seen = new ArrayList<>();
                LockNames.each(locker, "", seen::add);
                assertThat(seen).isEqualTo(taken);
                seen.clear();
                LockNames.each(locker, "lock/", seen::add);
                assertThat(seen).isEqualTo(taken.subList(0, 250));
            }
        }
    }
}
