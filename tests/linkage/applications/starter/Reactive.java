package program;

import io.locker.Locker;
import io.locker.spring.Locked;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Methods that return a {@code Mono} or a {@code Flux}. */
@Configuration(proxyBeanMethods = false)
class Reactive implements Style {
    @Component
    static class Service {
        @Autowired
        private Locker locker;

        @Locked("mono")
        public Mono<String> mono() {
            return Mono.fromCallable(() -> Expect.stateOf(locker, "mono"));
        }

        @Locked("flux")
        public Flux<String> flux() {
            return Flux.just("flux").repeat().map(name -> Expect.stateOf(locker, name));
        }

        @Locked("failing-mono")
        public Mono<String> failing() {
            return Mono.error(new ArithmeticException());
        }
    }

    @Override
    public void check(ApplicationContext context) throws Exception {
        Service service = context.getBean(Service.class);
        Expect.equal("held", service.mono().block(Expect.PATIENCE));
        Expect.equal("held", service.flux().take(1).blockLast(Expect.PATIENCE)); // cancels
        Expect.failure(ArithmeticException.class, () -> service.failing().block(Expect.PATIENCE));
    }
}
