package io.locker.spring.reactive;

import java.util.concurrent.CompletableFuture;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * Postpones a cancellation until the method's transaction has begun. Spring neither rolls back nor returns the
 * connection of a transaction that is cancelled during its begin. The method is not called in that transaction, so its
 * locks are released at once.
 */
final class TransactionStart implements CoreSubscriber<Object>, Subscription {
    private final CoreSubscriber<? super Object> subscriber;
    private final Context context;
    private final CompletableFuture<Boolean> begun = new CompletableFuture<>();
    private final CompletableFuture<Subscription> upstream = new CompletableFuture<>();
    private volatile boolean cancelled;

    private TransactionStart(CoreSubscriber<? super Object> subscriber) {
        this.subscriber = subscriber;
        context = subscriber.currentContext().put(TransactionStart.class, this);
    }

    /** Surrounds a publisher that begins a transaction, and subscribes to {@link #inside} in it. */
    static Flux<Object> around(Flux<Object> transaction) {
        return transaction
                .hide()
                .transform(Operators.<Object, Object>lift((source, actual) -> new TransactionStart(actual)));
    }

    /** Subscribes to the work, unless the call was cancelled while its transaction began. */
    static Flux<Object> inside(Flux<Object> work) {
        return Flux.deferContextual(context -> {
            TransactionStart start = context.getOrDefault(TransactionStart.class, null);
            if (start != null) {
                start.begun.complete(true);
            }
            return start != null && start.cancelled ? Flux.never() : work;
        });
    }

    @Override
    public Context currentContext() {
        return context;
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        upstream.complete(subscription);
        subscriber.onSubscribe(this);
    }

    @Override
    public void request(long count) {
        upstream.join().request(count);
    }

    @Override
    public void cancel() {
        cancelled = true;
        CompletableFuture<?> _ = begun.thenRun(() -> upstream.join().cancel());
    }

    @Override
    public void onNext(Object value) {
        if (!cancelled) {
            subscriber.onNext(value);
        }
    }

    @Override
    public void onError(Throwable failure) {
        if (!cancelled) {
            subscriber.onError(failure);
        }
    }

    @Override
    public void onComplete() {
        if (!cancelled) {
            subscriber.onComplete();
        }
    }
}
