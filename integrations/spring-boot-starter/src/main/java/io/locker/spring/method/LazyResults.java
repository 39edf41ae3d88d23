package io.locker.spring.method;

import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.BaseStream;
import java.util.stream.Stream;
import kotlinx.coroutines.Job;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.http.HttpEntity;
import org.springframework.util.ClassUtils;

/**
 * Warns of a result whose work runs after the lock is released. It is not refused, because that work may need no lock.
 * The libraries of the types may be missing.
 */
public final class LazyResults {
    private static final String AWAIT = "wait for it in the method, or return one CompletableFuture, Mono or Flux";
    private static final String COLLECT = "collect it into a list in the method";
    private static final String JOB = "kotlinx.coroutines.Job";

    /** What to write instead, by the name of a type. */
    private static final Map<String, String> REMEDIES = Map.ofEntries(
            Map.entry(BaseStream.class.getName(), COLLECT),
            Map.entry(Iterator.class.getName(), COLLECT),
            Map.entry("kotlin.sequences.Sequence", COLLECT),
            Map.entry(Future.class.getName(), AWAIT),
            Map.entry(CompletionStage.class.getName(), AWAIT),
            Map.entry(Callable.class.getName(), "call it in the method"),
            Map.entry(Flow.Publisher.class.getName(), AWAIT),
            Map.entry("org.reactivestreams.Publisher", AWAIT),
            Map.entry("reactor.core.Disposable", "return the Mono or Flux instead of subscribing to it"),
            Map.entry("kotlinx.coroutines.flow.Flow", "declare Flow as the result"),
            Map.entry("kotlinx.coroutines.channels.ReceiveChannel", "return a Flow"),
            Map.entry(JOB, "write a suspend fun, and launch inside coroutineScope"),
            Map.entry("org.springframework.web.servlet.function.AsyncServerResponse", AWAIT));

    /** The elements of a collection are mostly alike, so a large one costs no more than a small one. */
    private static final int MAX_ELEMENTS = 100;

    private static final int MAX_DEPTH = 3;

    private static final ClassValue<Optional<String>> REMEDY = new ClassValue<>() {
        @Override
        protected Optional<String> computeValue(Class<?> type) {
            return Optional.ofNullable(REMEDIES.get(type.getName()))
                    .or(() -> Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                            .flatMap(parent -> get(parent).stream())
                            .findFirst());
        }
    };

    private final MethodWarnings warnings;
    private final boolean mayContainWork;

    /** Takes the declared type of the method's value, or of its future's or publisher's. */
    LazyResults(ResolvableType declared, MethodWarnings warnings) {
        this.warnings = warnings;
        mayContainWork = allowsWork(declared, MAX_DEPTH);
    }

    private static boolean allowsWork(ResolvableType type, int depth) {
        return type.toClass() == Object.class
                || REMEDY.get(type.toClass()).isPresent()
                || (depth > 0
                        && (type.isArray() ? Stream.of(type.getComponentType()) : Stream.of(type.getGenerics()))
                                .anyMatch(content -> allowsWork(content, depth - 1)));
    }

    /** Warns, once for each kind, if the value is or contains work that has not ended. */
    public void check(@Nullable Object value) {
        check(value, Runnable::run);
    }

    /** As {@link #check(Object)}, with an executor for the warning. */
    public void check(@Nullable Object value, Executor logging) {
        try {
            check(value, mayContainWork ? MAX_DEPTH : 0, logging);
        } catch (RuntimeException changedMeanwhile) {
            // A warning must not fail the call.
        }
    }

    private void check(@Nullable Object value, int depth, Executor logging) {
        if (value == null) {
            return;
        }
        Optional<String> remedy = REMEDY.get(value.getClass());
        if (remedy.isPresent() && !hasEnded(value)) {
            String text = "A @Locked method has returned work that runs after its lock is released. If that work needs"
                    + " the lock, " + remedy.get() + ".";
            warnings.warn(text, "returns=" + value.getClass().getName(), logging);
        } else if (depth > 0) {
            contentOf(value).limit(MAX_ELEMENTS).forEach(element -> check(element, depth - 1, logging));
        }
    }

    private static boolean hasEnded(Object value) {
        if (value instanceof Future<?> future) {
            return future.isDone();
        }
        return ClassUtils.getAllInterfacesAsSet(value).stream()
                        .anyMatch(type -> type.getName().equals(JOB))
                && Jobs.isCompleted(value);
    }

    /** Looks only into the JDK's containers, because reading one of Hibernate's would load it. */
    private static Stream<?> contentOf(Object value) {
        if (value instanceof Object[] array) {
            return Arrays.stream(array);
        }
        if (ReturnKind.isHttpEntity(value.getClass())) {
            return Stream.ofNullable(((HttpEntity<?>) value).getBody());
        }
        if (!value.getClass().getName().startsWith("java.util.")) {
            return Stream.empty();
        }
        if (value instanceof Map<?, ?> map) {
            return map.values().stream();
        }
        if (value instanceof Collection<?> collection) {
            return collection.stream();
        }
        return value instanceof Optional<?> optional ? optional.stream() : Stream.empty();
    }

    /** The part that needs Kotlin. */
    private static final class Jobs {
        static boolean isCompleted(Object job) {
            return ((Job) job).isCompleted();
        }
    }
}
