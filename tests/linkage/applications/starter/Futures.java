package program;

import io.locker.Locker;
import io.locker.spring.Locked;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.stereotype.Component;

/** Methods that return a future, with and without {@code @Async}. */
@Configuration(proxyBeanMethods = false)
@EnableAsync
class Futures implements Style {
    @Component
    static class Service {
        @Autowired
        private Locker locker;

        @Locked("future")
        public CompletableFuture<String> after(CompletableFuture<?> start) {
            return start.thenApply(started -> Expect.stateOf(locker, "future"));
        }

        @Async
        @Locked("task")
        public Future<String> task() {
            return CompletableFuture.completedFuture(Expect.stateOf(locker, "task"));
        }
    }

    @Override
    public void check(ApplicationContext context) throws Exception {
        Service service = context.getBean(Service.class);
        CompletableFuture<Boolean> start = new CompletableFuture<>();
        CompletableFuture<String> result = service.after(start);
        start.complete(true);
        Expect.equal("held", Expect.resultOf(result));
        Expect.equal("held", Expect.resultOf(service.task()));
    }
}
