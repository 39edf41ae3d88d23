package io.locker.spring.base;

import io.locker.spring.CurrentHolds;
import io.locker.spring.Locked;
import io.locker.spring.LockedJob;
import org.springframework.scheduling.annotation.Scheduled;

/** Superclasses in another package than the beans that extend them. */
public final class InheritedMethods {
    private InheritedMethods() {}

    public static class Job {
        @Scheduled(cron = "0 0 3 * * *")
        @LockedJob("import")
        void run() {}
    }

    public static class PackagePrivate {
        @Locked("clean-up")
        String run(CurrentHolds holds) {
            return holds.get("clean-up").name().value();
        }

        public static String call(PackagePrivate bean, CurrentHolds holds) {
            return bean.run(holds);
        }
    }

    public static class Opened extends PackagePrivate {
        @Override
        @Locked("clean-up")
        protected String run(CurrentHolds holds) {
            return super.run(holds);
        }
    }
}
