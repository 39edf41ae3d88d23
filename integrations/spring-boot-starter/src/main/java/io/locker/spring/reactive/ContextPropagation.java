package io.locker.spring.reactive;

import java.util.stream.Stream;
import org.springframework.util.ClassUtils;
import reactor.core.Scannable;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

/** Tells whether Reactor restores thread-local values from the subscriber's context. */
final class ContextPropagation {
    /**
     * False in the first releases of Spring Boot 3.5, whose Reactor shows the setting only by its choice of operator.
     */
    private static final boolean CAN_ASK = ClassUtils.hasMethod(Hooks.class, "isAutomaticContextPropagationEnabled");

    private ContextPropagation() {}

    static boolean isAutomatic() {
        if (CAN_ASK) {
            return Hooks.isAutomaticContextPropagationEnabled();
        }
        Scannable sample = Scannable.from(Mono.empty().contextWrite(context -> context));
        return Stream.concat(Stream.of(sample), sample.parents())
                .anyMatch(step -> step.getClass().getName().endsWith("RestoringThreadLocals"));
    }
}
