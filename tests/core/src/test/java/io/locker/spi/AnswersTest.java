package io.locker.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.hosts.Voters;
import io.locker.spi.Checkup.Answer;
import io.locker.spi.Checkup.Status;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How results add up to answers. */
final class AnswersTest {
    private final Checkup checkup = new Checkup(Clock.systemUTC());

    private Status status(Question question) {
        return checkup.answer(question).status();
    }

    @Test
    void aQuestionThatTheBackendDoesNotCoverIsNeverReportedHealthy() {
        Stream.of(Check.values()).forEach(check -> checkup.sound(check, "Fine."));
        assertThat(Question.values()).allMatch(question -> status(question) == Status.NOT_CHECKED);

        checkup.finding(Check.DURABILITY, "No log.", Guarantee.DURABLE, "Keep one.");
        assertThat(checkup.answer(Question.RESTART))
                .isEqualTo(new Answer(Question.RESTART, Status.FINDING, "No log.", "Keep one."));
    }

    @Test
    void aQuestionIsReportedHealthyOnlyIfEveryPartWasChecked() {
        checkup.claim(Question.SPACE);
        assertThat(status(Question.SPACE)).isEqualTo(Status.NOT_CHECKED);
        checkup.disk("node=large", 1L << 30, 1L << 40);
        checkup.disk("node=small", 10, 100);
        assertThat(status(Question.SPACE)).isEqualTo(Status.SOUND);
        checkup.disk("node=old", 0, 0);
        assertThat(status(Question.SPACE)).isEqualTo(Status.NOT_CHECKED);
        checkup.disk("node=full", 9, 100);
        assertThat(status(Question.SPACE)).isEqualTo(Status.FINDING);
    }

    @Test
    void aFindingCanBeAssignedToAnotherQuestionAndKeepsItsCheck() {
        checkup.about(Question.DELETION).finding(Check.CAPACITY, "Evicts.", Guarantee.LINEARIZABLE, "Stop it.");

        assertThat(Question.values())
                .filteredOn(question -> status(question) == Status.FINDING)
                .containsExactly(Question.DELETION);
        assertThat(checkup.results()).extracting(Checkup.Result::check).containsExactly(Check.CAPACITY);
    }

    @ParameterizedTest
    @CsvSource({"1,0,NOT_CHECKED", "2,0,FINDING", "3,0,SOUND", "3,1,FINDING", "5,1,FINDING"})
    void onlyACompleteClusterOfThreeOrMoreIsReportedHealthy(int voters, int down, Status expected) {
        checkup.claim(Question.MEMBER_LOSS);
        checkup.majority(voters, Collections.nCopies(down, "a"));
        assertThat(status(Question.MEMBER_LOSS)).isEqualTo(expected);
    }

    @Test
    void nothingIsSoundWithoutAnObservation() {
        checkup.claim(Question.RESTART);
        checkup.notExamined(Question.RESTART, "The disk was not examined.");
        checkup.sound(Check.DURABILITY, " ");

        assertThat(checkup.results()).extracting(Checkup.Result::status).containsExactly(Status.NOT_CHECKED);
        assertThat(checkup.observations(Question.RESTART)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "1,0,1,NOT_CHECKED",
        "2,0,2,FINDING",
        "3,0,3,SOUND",
        "3,0,2,SOUND",
        "3,0,-1,SOUND",
        "3,0,1,NOT_CHECKED",
        "3,1,1,FINDING",
        "4,1,4,FINDING",
        "5,1,5,SOUND",
        "5,2,5,FINDING"
    })
    void votersMustConfirmWritesAndBeReachable(int count, int notConfirming, int addressed, Status expected) {
        checkup.claim(Question.MEMBER_LOSS);
        new Voters(count, List.of(), Collections.nCopies(notConfirming, "a"), addressed).examine(checkup);
        assertThat(status(Question.MEMBER_LOSS)).isEqualTo(expected);
    }
}
