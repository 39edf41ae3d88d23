package io.locker.internal.failure;

import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the chain of a failure's causes. */
public final class Causes {
    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 100;

    private Causes() {}

    /** Returns a failure and its causes, the innermost last; nothing for null. */
    public static Stream<Throwable> of(@Nullable Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }

    /** Returns whether a failure or one of its causes has the given type. */
    public static boolean include(Throwable failure, Class<? extends Throwable> type) {
        return of(failure).anyMatch(type::isInstance);
    }

    /** Returns the innermost cause, or the failure itself if it has none. */
    public static Throwable root(Throwable failure) {
        return of(failure).reduce(failure, (outer, inner) -> inner);
    }

    /** Returns the failure that a stage of a future has wrapped, or any other failure unchanged. */
    public static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
