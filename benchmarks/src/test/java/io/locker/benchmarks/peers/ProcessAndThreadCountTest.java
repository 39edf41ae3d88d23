package io.locker.benchmarks.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ProcessAndThreadCountTest {

    @Test
    void oneLockIsForAllUnlessThereAreMore() {
        assertThat(ProcessAndThreadCount.parse("4x4")).isEqualTo(new ProcessAndThreadCount(4, 4, 1));
        assertThat(ProcessAndThreadCount.parse("1x16x16")).isEqualTo(new ProcessAndThreadCount(1, 16, 16));
    }

    @Test
    void aShapeIsReadAsItIsWritten() {
        assertThat(ProcessAndThreadCount.parse(new ProcessAndThreadCount(1, 16, 16).toString()))
                .isEqualTo(new ProcessAndThreadCount(1, 16, 16));
    }

    @Test
    void whoIsAloneWithALockIsUncontended() {
        assertThat(ProcessAndThreadCount.parse("1x1").isUncontended()).isTrue();
        assertThat(ProcessAndThreadCount.parse("1x16x16").isUncontended()).isTrue();
        assertThat(ProcessAndThreadCount.parse("1x16").isUncontended()).isFalse();
    }

    @Test
    void locksThatSeveralProcessesWouldShareUnevenlyAreRefused() {
        assertThatThrownBy(() -> ProcessAndThreadCount.parse("2x16x16")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> ProcessAndThreadCount.parse("4")).isInstanceOf(IllegalArgumentException.class);
    }
}
