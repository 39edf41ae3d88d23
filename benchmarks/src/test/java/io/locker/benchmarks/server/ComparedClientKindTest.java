package io.locker.benchmarks.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ComparedClientKindTest {
    @Test
    void theNameOfAServiceStandsForAllOfItsContestants() {
        assertThat(ComparedClientKind.parse("etcd,locker-line"))
                .containsExactly(
                        ComparedClientKind.LOCKER_LINE,
                        ComparedClientKind.ETCD_LOCK,
                        ComparedClientKind.ETCD_KEY,
                        ComparedClientKind.LOCKER_ON_ETCD,
                        ComparedClientKind.KEPT_ON_ETCD);
    }

    @Test
    void aNameThatNobodyHasIsRefused() {
        assertThatThrownBy(() -> ComparedClientKind.parse("consul"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("There is no such contestant. name=consul");
    }
}
