package io.locker.benchmarks.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ContentionShapeTest {

    @Test
    void allThreadsShareOneLockByDefault() {
        assertThat(ContentionShape.parse("4x4")).isEqualTo(new ContentionShape(4, 4, 1));
        assertThat(ContentionShape.parse("1x16x16")).isEqualTo(new ContentionShape(1, 16, 16));
    }

    @Test
    void aShapeIsReadAsItIsWritten() {
        assertThat(ContentionShape.parse(new ContentionShape(1, 16, 16).toString()))
                .isEqualTo(new ContentionShape(1, 16, 16));
    }

    @Test
    void aThreadWithItsOwnLockIsUncontended() {
        assertThat(ContentionShape.parse("1x1").isUncontended()).isTrue();
        assertThat(ContentionShape.parse("1x16x16").isUncontended()).isTrue();
        assertThat(ContentionShape.parse("1x16").isUncontended()).isFalse();
    }

    @Test
    void locksThatSeveralProcessesWouldShareUnevenlyAreRefused() {
        assertThatThrownBy(() -> ContentionShape.parse("2x16x16")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> ContentionShape.parse("4")).isInstanceOf(IllegalArgumentException.class);
    }
}
