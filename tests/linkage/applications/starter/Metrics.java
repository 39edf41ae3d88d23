package program;

import io.locker.spring.Locked;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.stereotype.Component;

/** The meters of a locked method. */
@Configuration(proxyBeanMethods = false)
class Metrics implements Style {
    @Component
    static class Service {
        @Locked("measured")
        public void work() {}
    }

    @Bean
    MeterRegistry registry() {
        return new SimpleMeterRegistry();
    }

    @Override
    public void check(ApplicationContext context) {
        context.getBean(Service.class).work();
        Expect.equal(
                false,
                context.getBean(MeterRegistry.class)
                        .find("locker.acquire.duration")
                        .timers()
                        .isEmpty());
    }
}
