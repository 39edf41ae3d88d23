package io.locker.testsupport.health;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spi.Checkup;
import io.locker.spi.Question;
import java.time.Clock;
import org.junit.jupiter.api.Test;

/** The contract refuses claims that no test supports. */
final class HealthContractTest extends HealthContract {
    private static Checkup quota(long used) {
        Checkup checkup = new Checkup(Clock.systemUTC());
        checkup.claim(Question.SPACE);
        checkup.quota("quota=test", used, 10, "Raise it.");
        return checkup;
    }

    @Test
    void theContractFailsIfACoveredQuestionHasNoPlantedFault() {
        Checkup checkup = quota(0);
        checkup.claim(Question.RESTART);
        assertThatThrownBy(() -> observe(checkup)).hasMessageContaining("each claim has a planted fault");
    }

    @Test
    @Plants(Question.SPACE)
    void aTestFailsIfItsPlantedFaultIsNotReported() {
        observe(quota(8));
        assertThatThrownBy(() -> assertFaultAndControl(Question.SPACE)).hasMessageContaining("is a finding");
        observe(quota(9));
    }

    @Test
    void aTestMustAlsoObserveTheHealthyCase() {
        observe(quota(9));
        assertThatThrownBy(() -> assertFaultAndControl(Question.SPACE)).hasMessageContaining("the control passes");
    }
}
