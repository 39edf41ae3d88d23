package io.locker.spring.boot;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.annotation.ImportSelector;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Stops the start on a Spring Boot that can read the starter's classes, but is too old for it. As the first import, it
 * runs before Spring loads any class that needs a later version.
 */
final class BootVersionCheck implements ImportSelector {
    @Override
    public String[] selectImports(AnnotationMetadata importing) {
        require(SpringBootVersion.getVersion());
        return new String[0];
    }

    /** Throws {@link IllegalStateException} if the version is known to be too old. */
    static void require(@Nullable String version) {
        if (version != null && version.matches("([12]|3\\.[0-4])\\..*")) {
            throw new IllegalStateException("Locker's starter needs Spring Boot 3.5 or later; upgrade Spring Boot, or"
                    + " remove the starter and create a bean with Locker.open. found=" + version);
        }
    }
}
