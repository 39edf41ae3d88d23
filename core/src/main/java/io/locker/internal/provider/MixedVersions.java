package io.locker.internal.provider;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.failure.Causes;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.function.Supplier;

/**
 * Reports jars of different Locker versions in one program. Many such mixes work, so a mix is only an error once a
 * class or a member is missing.
 */
public final class MixedVersions {
    private static final String ADVICE = " give all io.locker artifacts one version, for example with locker-bom.";

    /** The JVM's messages for a missing class and a missing method of Locker's. */
    private static final String MISSING_FROM_LOCKER = "io/locker/\\S+|'\\S+ io\\.locker\\..*";

    private static volatile boolean isWarningDisabled;

    private MixedVersions() {}

    /** Spares a program that ships its own jars the time to read their manifests. */
    public static void disableWarning() {
        isWarningDisabled = true;
    }

    /** Logs a warning if the versions differ, because a linkage error can also occur outside the core's calls. */
    public static void warn() {
        List<LockerJar> jars = isWarningDisabled ? List.of() : jars();
        if (differ(jars)) {
            System.getLogger("io.locker.versions")
                    .log(
                            Level.WARNING,
                            "Locker's jars have different versions, and may fail together;" + ADVICE + " jars=" + jars);
        }
    }

    /** Calls code in another jar, and replaces a linkage error between Locker's jars with an explanation. */
    static <T> T explaining(Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException | LinkageError | ServiceConfigurationError failure) {
            Causes.of(failure)
                    .filter(LinkageError.class::isInstance)
                    .forEach(error -> throwIfExplained((LinkageError) error));
            throw failure;
        }
    }

    private static void throwIfExplained(LinkageError error) {
        String missing = String.valueOf(error.getMessage());
        List<LockerJar> jars = jars();
        String rest = ADVICE + " missing=" + missing + " jars=" + jars;
        if (differ(jars) && missing.replace('/', '.').contains("io.locker.")) {
            throw BackendUnavailableException.lasting("Locker's jars have different versions;" + rest, error);
        }
        if (missing.matches(MISSING_FROM_LOCKER)) {
            throw BackendUnavailableException.lasting(
                    "Locker's jars have different versions, or one is missing;" + rest, error);
        }
    }

    private static List<LockerJar> jars() {
        ClassLoader loader = MixedVersions.class.getClassLoader();
        return loader == null ? List.of() : LockerJar.allOf(loader);
    }

    private static boolean differ(List<LockerJar> jars) {
        for (LockerJar jar : jars) {
            if (!jar.build().equals(jars.getFirst().build())) {
                return true;
            }
        }
        return false;
    }
}
