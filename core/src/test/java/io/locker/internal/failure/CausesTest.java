package io.locker.internal.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class CausesTest {
    private final IOException inner = new IOException();
    private final IllegalStateException outer = new IllegalStateException(inner);

    @Test
    void theChainLeadsFromTheFailureToItsRoot() {
        assertThat(Causes.of(outer)).containsExactly(outer, inner);
        assertThat(Causes.root(outer)).isSameAs(inner);
        assertThat(Causes.include(outer, IOException.class)).isTrue();
    }

    @Test
    void aSearchInACycleOfCausesEnds() {
        inner.initCause(outer);

        assertThat(Causes.include(outer, Error.class)).isFalse();
    }

    @Test
    void onlyTheWrapperOfAFutureIsRemoved() {
        assertThat(Causes.unwrap(new CompletionException(outer))).isSameAs(outer);
        assertThat(Causes.unwrap(outer)).isSameAs(outer);
    }
}
