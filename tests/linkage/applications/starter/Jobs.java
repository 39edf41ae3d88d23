package program;

import io.locker.Locker;
import io.locker.spring.LockedJob;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Jobs on a schedule, at an interval, and in a direct call. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class Jobs implements Style {
    private static final CompletableFuture<String> ON_SCHEDULE = new CompletableFuture<>();
    private static final CompletableFuture<String> AT_INTERVAL = new CompletableFuture<>();
    private static final CompletableFuture<String> CALLED = new CompletableFuture<>();

    @Component
    static class Service {
        @Autowired
        private Locker locker;

        @Scheduled(cron = "* * * * * *")
        @LockedJob("cron")
        public void onSchedule() {
            ON_SCHEDULE.complete(Expect.stateOf(locker, "cron"));
        }

        @Scheduled(fixedDelayString = "PT1H")
        @LockedJob("interval")
        public void atInterval() {
            AT_INTERVAL.complete(Expect.stateOf(locker, "interval"));
        }

        @Scheduled(cron = "@yearly")
        @LockedJob("called")
        public void called() {
            CALLED.complete(Expect.stateOf(locker, "called"));
        }
    }

    @Override
    public void check(ApplicationContext context) throws Exception {
        context.getBean(Service.class).called();
        for (CompletableFuture<String> run : List.of(CALLED, AT_INTERVAL, ON_SCHEDULE)) {
            Expect.equal("held", Expect.resultOf(run));
        }
    }
}
