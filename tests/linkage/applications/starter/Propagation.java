package program;

import io.micrometer.context.ContextRegistry;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

/** Reactor's automatic propagation of a thread-local value, in a thread's transaction beside a reactive method. */
final class Propagation implements Standalone {
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    @Override
    public void check() throws Exception {
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", TENANT);
        Hooks.enableAutomaticContextPropagation();
        try (GenericApplicationContext context = Contexts.start(ReactiveTransactions.class)) {
            context.getBean(ReactiveTransactions.class).check(context);
            TENANT.set("north");
            Mono<String> tenant = Mono.fromCallable(TENANT::get);
            TransactionTemplate transaction = new TransactionTemplate(new Transactions.Manager());
            Expect.equal("north", Expect.resultOf(transaction.execute(status -> tenant.toFuture())));
        } finally {
            TENANT.remove();
            Hooks.disableAutomaticContextPropagation();
        }
    }
}
