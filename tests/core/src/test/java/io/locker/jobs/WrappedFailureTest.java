package io.locker.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.locker.Locker;
import io.locker.api.DistributedJob;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Which class the history of a job shows for a failure that has a cause. */
final class WrappedFailureTest {
    static Stream<Arguments> failures() {
        IOException cause = new IOException("The disk is full.");
        return Stream.of(
                arguments(new CompletionException(cause), IOException.class),
                arguments(new ExecutionException(new CompletionException(cause)), IOException.class),
                arguments(new UndeclaredThrowableException(new InvocationTargetException(cause)), IOException.class),
                arguments(new CompletionException(new IllegalStateException(cause)), IllegalStateException.class),
                arguments(new CompletionException("No cause.", null), CompletionException.class));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void theHistoryNamesTheCauseAndTheCallerGetsTheWrapper(Exception thrown, Class<?> shown) {
        try (Locker locker = Locker.open("memory:")) {
            DistributedJob job = locker.job("report");

            assertThatThrownBy(() -> job.runOncePer(Duration.ofHours(1), hold -> {
                        throw thrown;
                    }))
                    .isSameAs(thrown);

            assertThat(job.inspect().runs().get(0).failure()).contains(shown.getName());
        }
    }
}
