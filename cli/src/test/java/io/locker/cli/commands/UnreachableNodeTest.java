package io.locker.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnreachableNodeTest {
    @ParameterizedTest
    @CsvSource({
        "Connection refused, refuses connections",
        "CallOptions deadline exceeded after 1.99s. Name resolution delay 0.0 seconds., did not respond in time",
        "Network closed for unknown reason, may be restarting"
    })
    void theWordsOfGrpcAreReplaced(String detail, String cause) {
        assertThat(UnreachableNode.cause("The Locker server cannot be reached. address=a:7420 detail=" + detail))
                .contains(cause)
                .doesNotContain(detail);
    }
}
