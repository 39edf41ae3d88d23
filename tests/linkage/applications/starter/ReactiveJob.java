package program;

import io.locker.Locker;
import io.locker.spring.LockedJob;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** A job that returns a {@code Mono}. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class ReactiveJob implements Style {
    private static final CompletableFuture<String> RUN = new CompletableFuture<>();

    @Component
    static class Service {
        @Autowired
        private Locker locker;

        @Scheduled(fixedDelayString = "PT1H")
        @LockedJob("reactive-job")
        public Mono<Void> job() {
            return Mono.fromRunnable(() -> RUN.complete(Expect.stateOf(locker, "reactive-job")));
        }
    }

    @Override
    public void check(ApplicationContext context) throws Exception {
        Expect.equal("held", Expect.resultOf(RUN));
    }
}
