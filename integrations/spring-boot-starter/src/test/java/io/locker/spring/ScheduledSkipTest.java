package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.spring.method.LockedMethod;
import java.lang.reflect.Method;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.scheduling.annotation.Scheduled;

/** Which methods wait until a pause of grants is over. */
class ScheduledSkipTest {
    static class Methods {
        @Scheduled(cron = "@daily")
        @Scheduled(cron = "@weekly")
        @Locked(value = "a", onBusy = OnBusy.SKIP)
        void skips() {}

        @Scheduled(cron = "@daily")
        @Locked("a")
        void fails() {}

        @Locked(value = "a", onBusy = OnBusy.SKIP)
        void called() {}
    }

    @ParameterizedTest
    @CsvSource({"skips, true", "fails, false", "called, false"})
    void onlyAScheduledMethodThatSkipsWaitsOutAPause(String name, boolean waits) throws NoSuchMethodException {
        Method method = Methods.class.getDeclaredMethod(name);

        LockedMethod locked = new LockedMethod(
                method,
                Methods.class,
                method.getAnnotation(Locked.class),
                new StandardEnvironment(),
                new DefaultListableBeanFactory());

        try (Locker locker = Locker.open("memory:")) {
            assertThat(locked.requestsFor(new Object[0], locker))
                    .singleElement()
                    .matches(request -> request.options().waitOutPause() == waits);
        }
    }
}
