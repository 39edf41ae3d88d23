package program;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.spring.CurrentHolds;
import io.locker.spring.Locked;
import io.locker.spring.OnBusy;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.stereotype.Component;

/** Methods that return a value. */
@Configuration(proxyBeanMethods = false)
class Blocking implements Style {
    @Component
    static class Service {
        @Autowired
        private Locker locker;

        @Autowired
        private CurrentHolds holds;

        @Locked("blocking/#{#item}")
        public Object one(String item, Hold hold) {
            Expect.equal(hold.token(), holds.get("blocking/" + item).token());
            return Expect.stateOf(locker, "blocking/" + item);
        }

        @Locked(all = {"first", "second"})
        public String several() {
            return Expect.stateOf(locker, "second");
        }

        @Locked(value = "busy", onBusy = OnBusy.FALLBACK, fallback = "instead")
        public String unlessBusy() {
            return "ran";
        }

        public String instead() {
            return "fallback";
        }

        @Locked("failing")
        public void askForAnotherHold() {
            holds.get("another");
        }
    }

    @Override
    public void check(ApplicationContext context) throws Exception {
        Service service = context.getBean(Service.class);
        Locker locker = context.getBean(Locker.class);
        Expect.equal("held", service.one("tea", null));
        Expect.equal("free", Expect.stateOf(locker, "blocking/tea"));
        Expect.equal("held", service.several());
        Expect.failure(IllegalStateException.class, service::askForAnotherHold);
        try (Hold busy = locker.lock("busy").tryAcquire().orElseThrow()) {
            Expect.equal("fallback", service.unlessBusy());
        }
    }
}
