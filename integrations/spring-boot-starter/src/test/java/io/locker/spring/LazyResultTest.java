package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import kotlin.sequences.SequencesKt;
import kotlinx.coroutines.JobKt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.ResponseEntity;
import reactor.core.publisher.Mono;

/** Results whose work runs after the release. They are returned as they are, with one warning. */
class LazyResultTest {
    @AutoClose
    private final TestApplication application = new TestApplication(Reports.class);

    @AutoClose
    private final BeanWarnings warnings = new BeanWarnings(Reports.class);

    private final Reports reports = application.bean(Reports.class);

    static class Reports {
        @Locked("a")
        public Object untyped(Object result) {
            return result;
        }

        @Locked("a")
        public List<CompletableFuture<String>> futures(CompletableFuture<String> future) {
            return List.of(future);
        }

        @Locked("a")
        public Mono<Stream<String>> stream() {
            return Mono.just(Stream.of("row"));
        }
    }

    static Stream<Arguments> lazy() {
        return Stream.of(
                Arguments.of(Stream.of("row"), "collect"),
                Arguments.of(SequencesKt.sequenceOf(new String[] {"row"}), "collect"),
                Arguments.of(JobKt.Job(null), "suspend fun"),
                Arguments.of(new FutureTask<>(() -> "row"), "wait for it"),
                Arguments.of(Map.of("key", List.of(new CompletableFuture<>())), "wait for it"),
                Arguments.of(List.of(Mono.just("row")), "wait for it"),
                Arguments.of(ResponseEntity.ok(Stream.of("row")), "collect"));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("lazy")
    void aLazyResultIsReportedOnceWithWhatToWrite(Object result, String remedy) {
        assertThat(reports.untyped(result)).isSameAs(reports.untyped(result));
        assertThat(warnings.all()).singleElement().asString().contains("Reports.untyped", remedy);
    }

    @Test
    void aListOfFuturesIsReportedOnlyWhileOneIsPending() {
        reports.futures(CompletableFuture.completedFuture("done"));
        reports.untyped(List.of("row", Map.of(1, 2)));
        assertThat(warnings.all()).isEmpty();
        reports.futures(new CompletableFuture<>());
        assertThat(warnings.all()).hasSize(1);
    }

    @Test
    void aLazyValueOfAMonoIsReported() {
        assertThat(reports.stream().block(Await.SOON)).containsExactly("row");
        assertThat(warnings.all()).singleElement().asString().contains("Reports.stream");
    }
}
