package io.locker.spring.boot;

import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.annotation.ImportSelector;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Stops the start on a Spring Boot that cannot run the starter, and warns of one on which it is not tested. As the
 * first import, it runs before Spring loads any class that needs a later version.
 */
final class BootVersionCheck implements ImportSelector {
    @Override
    public String[] selectImports(AnnotationMetadata importing) {
        require(SpringBootVersion.getVersion());
        return new String[0];
    }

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
