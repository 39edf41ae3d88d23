package io.locker.spring.boot;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.Order;

/**
 * Explains a start that has failed because a class or a method of Locker's is missing. It uses nothing of the core,
 * which may be the older jar, and precedes Spring Boot's general analysis of a missing method.
 */
@Order(0)
final class MixedVersionsFailureAnalyzer extends AbstractFailureAnalyzer<LinkageError> {
    static boolean isMissingFromLocker(LinkageError error) {
        return String.valueOf(error.getMessage()).matches("io/locker/\\S+|'\\S+ io\\.locker\\..*");
    }

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, LinkageError cause) {
        return isMissingFromLocker(cause)
                ? new FailureAnalysis(
                        "Locker's jars have different versions, or one is missing. missing=" + cause.getMessage(),
                        "Give all io.locker artifacts one version, for example with locker-bom.",
                        cause)
                : null;
    }
}
