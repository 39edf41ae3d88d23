package io.locker.guards.redis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClusterSlotsTest {

    @Test
    void aNameIsInTheSlotThatRedisSays() {
        assertThat(ClusterSlots.of("123456789")).isEqualTo(0x31c3);
        assertThat(ClusterSlots.of("foo")).isEqualTo(12182);
        assertThat(ClusterSlots.of("hello")).isEqualTo(866);
        assertThat(ClusterSlots.of("ü")).isEqualTo(ClusterSlots.of("{ü}"));
    }

    @Test
    void onlyTheTextInTheFirstBracesDeterminesTheSlot() {
        assertThat(ClusterSlots.of("a{foo}b{bar}")).isEqualTo(ClusterSlots.of("foo"));
        assertThat(ClusterSlots.of("a{}foo")).isNotEqualTo(ClusterSlots.of("")).isNotEqualTo(ClusterSlots.of("foo"));
        assertThat(ClusterSlots.of("{a{b}c}")).isEqualTo(ClusterSlots.of("a{b"));
        assertThat(ClusterSlots.of("a}b{foo")).isNotEqualTo(ClusterSlots.of("foo"));
    }

    @Test
    void everySlotHasATag() {
        for (int slot = 0; slot < ClusterSlots.COUNT; slot++) {
            assertThat(ClusterSlots.of("x{" + ClusterSlots.tag(slot) + "}y")).isEqualTo(slot);
        }
    }
}
