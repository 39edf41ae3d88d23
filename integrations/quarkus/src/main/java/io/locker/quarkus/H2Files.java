package io.locker.quarkus;

import io.locker.Locker;
import io.locker.internal.work.InterruptSwitch;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;

/** Turns the interrupt after a loss off if a data source is an H2 file, which an interrupt would close. */
@Singleton
final class H2Files {
    private static final Pattern URL_PROPERTY = Pattern.compile("quarkus\\.datasource\\.(.+\\.)?jdbc\\.url");

    private final Config config;
    private final Provider<Locker> locker;

    @Inject
    H2Files(Config config, Provider<Locker> locker) {
        this.config = config;
        this.locker = locker;
    }

    /** Runs before the application's own observers, which may call locked methods. */
    void start(@Observes @Priority(Integer.MIN_VALUE) Startup event) {
        for (String name : config.getPropertyNames()) {
            if (URL_PROPERTY.matcher(name).matches()
                    && config.getOptionalValue(name, String.class)
                            .filter(InterruptSwitch::closes)
                            .isPresent()
                    && locker.get().lock("any") instanceof InterruptSwitch client) {
                client.turnOffInterruptOnLoss();
            }
        }
    }
}
