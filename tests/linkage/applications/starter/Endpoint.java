package program;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.spring.boot.LocksEndpoint;
import java.util.List;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;

/** The actuator's endpoint, and the health indicator, whose interface differs in Boot 3 and 4. */
@Configuration(proxyBeanMethods = false)
class Endpoint implements Style {
    @Override
    public void check(ApplicationContext context) throws Exception {
        try (Hold hold =
                context.getBean(Locker.class).lock("listed").tryAcquire().orElseThrow()) {
            Object locks =
                    context.getBean(LocksEndpoint.class).locks("listed", null).get("locks");
            Expect.equal(1, ((List<?>) locks).size());
        }
        Object indicator = context.getBean("lockerHealthIndicator");
        Expect.equal(
                "UP {}",
                "" + indicator.getClass().getInterfaces()[0].getMethod("health").invoke(indicator));
    }
}
