package io.locker.spring.boot;

import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/** Stops the start on a Spring Boot that cannot run the starter, and warns of one on which it is not tested. */
final class BootVersionCheck {
    private BootVersionCheck() {}

    /** Throws {@link IllegalStateException} if the version is known to be too old. */
    static void require(@Nullable String version) {
        if (version != null && version.matches("([12]|3\\.[01])\\..*")) {
            throw new IllegalStateException("Locker's starter needs Spring Boot 3.2 or later; upgrade Spring Boot, or"
                    + " remove the starter and create a bean with Locker.open. found=" + version);
        }
        if (version != null && version.matches("3\\.[23]\\..*")) {
            System.getLogger(BootVersionCheck.class.getName())
                    .log(
                            Level.WARNING,
                            "Locker's starter is tested only on Spring Boot 3.5 and later. found=" + version);
        }
    }
}
