package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.FencingToken;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NightlyJobTest {
    private final MemoryTestStore testStore = new MemoryTestStore();
    private final List<FencingToken> sent = new ArrayList<>();

    @AfterEach
    void close() {
        testStore.close();
    }

    @Test
    void aSuccessIsNotRepeatedWithinThePeriod() throws Exception {
        assertThat(NightlyJob.run(testStore.client(), sent::add)).isTrue();
        assertThat(NightlyJob.run(testStore.client(), sent::add)).isFalse();
        assertThat(sent).hasSize(1);
    }

    @Test
    void aFailureIsTriedAgain() throws Exception {
        assertThatThrownBy(() -> NightlyJob.run(testStore.client(), token -> {
                    throw new IllegalStateException("The job fails.");
                }))
                .isInstanceOf(IllegalStateException.class);
        assertThat(NightlyJob.run(testStore.client(), sent::add)).isTrue();
    }
}
