package io.locker.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RefusalMessagesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Too many claims wait. waiting=1 limit=1 | The lock has too many waiters. waiting=1 limit=1
            The table has too many locks. limit=3   | The table has too many locks. limit=3
            A refusal of a later release.           | A refusal of a later release.
            """)
    void aMessageKeepsTheFieldsAndAnUnknownSentence(String detail, String message) {
        assertThat(RefusalMessages.of(new Reply.Refused(Reply.Refusal.LIMIT_REACHED, detail)))
                .isEqualTo(message);
    }
}
