package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How many steps a multi-lock takes, and how many tries it wastes. */
final class MultiLockProgressTest {

    private record Cost(int steps, int wastedTries) {}

    /** A busy name refuses each try, and is granted to a wait. */
    private static Cost costOf(int names, IntPredicate isBusy) {
        return costOf(new MultiLockProgress(names, 1_024), isBusy);
    }

    private static Cost costOf(MultiLockProgress progress, IntPredicate isBusy) {
        int steps = 0;
        int wasted = 0;
        for (; !progress.isComplete(); steps++) {
            int tries = progress.tries();
            int granted = 0;
            while (granted < tries && !isBusy.test(progress.held() + granted)) {
                granted++;
            }
            wasted += tries - granted;
            if (tries == 0) {
                progress.onGranted();
            } else {
                progress.onTried(granted);
            }
        }
        return new Cost(steps, wasted);
    }

    @Test
    void fiveHundredFreeNamesTakeTwoSteps() {
        assertThat(costOf(500, name -> false)).isEqualTo(new Cost(2, 0));
    }

    @Test
    void openingTriesTakeFreeNamesInOneStep() {
        MultiLockProgress progress = new MultiLockProgress(8, 1_024);
        progress.beginWithTries();

        assertThat(costOf(progress, name -> false)).isEqualTo(new Cost(1, 0));
    }

    @Test
    void refusedOpeningTriesAreFollowedByAWaitForTheFirstName() {
        MultiLockProgress progress = new MultiLockProgress(8, 1_024);
        progress.beginWithTries();

        progress.onTried(0);

        assertThat(progress.held()).isZero();
        assertThat(progress.tries()).isZero();
    }

    @Test
    void aLastNameIsNeverTried() {
        assertThat(costOf(2, name -> true)).isEqualTo(new Cost(2, 0));
    }

    @Test
    void theStepsGrowAgainAfterABusyName() {
        assertThat(costOf(1_000, name -> name == 1).steps()).isLessThan(15);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 8, 17, 64, 500})
    void theWastedTriesAreLinearInTheNames(int busyEvery) {
        assertThat(costOf(10_000, name -> name % busyEvery == 0).wastedTries()).isLessThan(3 * 10_000);
    }

    @Test
    void cheapTriesTakeAllTheRestAfterABusyName() {
        Cost cost = costOf(MultiLockProgress.withCheapTries(1_000, 1_024), name -> name == 1);

        assertThat(cost.steps()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 8, 17, 64, 500})
    void theWastedCheapTriesAreLinearInTheNames(int busyEvery) {
        Cost cost = costOf(MultiLockProgress.withCheapTries(10_000, 1_024), name -> name % busyEvery == 0);

        assertThat(cost.wastedTries()).isLessThan(7 * 10_000);
    }
}
