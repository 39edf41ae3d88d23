package io.locker.spring;

import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/** Passes values on, and extends {@link BaseSubscriber} as Resilience4j's operators do. */
final class PassingOperator extends BaseSubscriber<String> {
    private final CoreSubscriber<? super String> actual;

    private PassingOperator(CoreSubscriber<? super String> actual) {
        this.actual = actual;
    }

    static Mono<String> after(Mono<String> source) {
        return source.transform(Operators.<String, String>lift((same, actual) -> new PassingOperator(actual)));
    }

    @Override
    public Context currentContext() {
        return actual.currentContext();
    }

    @Override
    protected void hookOnSubscribe(Subscription subscription) {
        actual.onSubscribe(this);
    }

    @Override
    protected void hookOnNext(String value) {
        actual.onNext(value);
    }

    @Override
    protected void hookOnComplete() {
        actual.onComplete();
    }
}
