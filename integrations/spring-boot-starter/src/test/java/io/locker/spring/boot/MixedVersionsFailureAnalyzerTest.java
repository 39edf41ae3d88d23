package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.diagnostics.FailureAnalyzer;

class MixedVersionsFailureAnalyzerTest {
    private final FailureAnalyzer analyzer = new MixedVersionsFailureAnalyzer();

    @Test
    void aMissingPartOfLockerIsExplained() {
        for (Error error : List.of(
                new NoClassDefFoundError("io/locker/jobs/Gone"),
                new NoSuchMethodError("'void io.locker.Locker.gone()'"))) {
            assertThat(analyzer.analyze(new IllegalStateException(error)).getDescription())
                    .contains("different versions", error.getMessage());
        }
    }

    @Test
    void aMissingMethodOfAnotherLibraryIsLeftToSpringBoot() {
        assertThat(analyzer.analyze(new NoSuchMethodError("'void shop.Cart.save(io.locker.api.Hold)'")))
                .isNull();
    }
}
