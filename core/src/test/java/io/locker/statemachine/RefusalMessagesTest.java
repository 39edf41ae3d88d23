package io.locker.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.Hold;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RefusalMessagesTest {

    @Test
    void aCallerSeesTheMessageInsteadOfTheStoredDetail() throws InterruptedException {
        try (Locker locker = Locker.open("memory:refusal-messages");
                Hold permit = locker.semaphore("pool", 2).acquire(1)) {
            assertThatThrownBy(() -> locker.semaphore("pool", 3).tryAcquire(1))
                    .hasMessageStartingWith("All clients must use a name either as a lock")
                    .hasMessageContaining("asked=3 used=2");
            assertThat(permit.isValid()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Too many claims wait. waiting=1 limit=1 | The lock has too many waiters. waiting=1 limit=1
            The table has too many locks. limit=3   | The table has too many locks. limit=3
            A refusal of a later release.           | A refusal of a later release.
            """)
    void rewordingKeepsTheFieldsAndAnyUnknownText(String detail, String message) {
        assertThat(RefusalMessages.of(new Reply.Refused(Reply.Refusal.LIMIT_REACHED, detail)))
                .isEqualTo(message);
    }
}
