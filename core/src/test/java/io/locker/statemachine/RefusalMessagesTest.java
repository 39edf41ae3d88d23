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
            A text is too long. length=2 limit=1  | A field exceeds its maximum length. length=2 limit=1
            A refusal of a later release. limit=3 | A refusal of a later release. limit=3
            A refusal of a later release.         | A refusal of a later release.
            """)
    void rewordingKeepsTheFieldsAndAnyUnknownText(String detail, String message) {
        assertThat(RefusalMessages.of(new Reply.Refused(Reply.Refusal.LIMIT_REACHED, detail)))
                .isEqualTo(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Too many claims wait                            | each thread that waits       | let fewer threads wait
            The lock has too many claims                    | each thread that holds       | let fewer threads use it
            The session has too many claims                 | all threads of this client   | several clients
            The session has too many unacknowledged replies | each recent request          | fewer requests
            The table has too many locks                    | any client holds             | fewer names
            The table has too many sessions                 | each lease that each client  | fewer clients
            """)
    void aFixedLimitSaysWhatCountsAndWhatTheCallerCanDo(String stored, String counted, String advice) {
        assertThat(RefusalMessages.of(new Reply.Refused(Reply.Refusal.LIMIT_REACHED, stored + ". count=3")))
                .containsSubsequence(counted, "; ", advice)
                .endsWith(". count=3");
    }
}
