package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.scheduler.Scheduled;
import java.lang.reflect.Method;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which methods wait until a pause of grants is over. */
class ScheduledSkipTest {
    /** An interface, so that no test application takes it for a bean. */
    interface Methods {
        @Scheduled(every = "1h")
        @Locked(value = "a", onBusy = OnBusy.SKIP)
        default void scheduled() {}

        @Locked(value = "a", onBusy = OnBusy.SKIP)
        default void called() {}
    }

    @ParameterizedTest
    @CsvSource({"scheduled, true", "called, false"})
    void onlyAScheduledMethodThatSkipsWaitsOutAPause(String name, boolean waits) throws NoSuchMethodException {
        Method method = Methods.class.getMethod(name);

        LockedMethod locked = new LockedMethod(method, method.getAnnotation(Locked.class), Optional.empty());

        assertThat(locked.options().waitOutPause()).isEqualTo(waits);
    }
}
