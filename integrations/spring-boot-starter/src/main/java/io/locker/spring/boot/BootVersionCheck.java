package io.locker.spring.boot;

import org.jspecify.annotations.Nullable;

/** Stops the start on a Spring Boot whose Spring and Hibernate lack methods that the starter calls. */
final class BootVersionCheck {
    private BootVersionCheck() {}

    /** Throws {@link IllegalStateException} if the version is known to be too old. */
    static void require(@Nullable String version) {
        if (version != null && version.matches("([12]|3\\.[0-3])\\..*")) {
            throw new IllegalStateException("Locker's starter needs Spring Boot 3.4 or later; upgrade Spring Boot, or"
                    + " remove the starter and create a bean with Locker.open. found=" + version);
        }
    }
}
