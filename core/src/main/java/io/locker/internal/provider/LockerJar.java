package io.locker.internal.provider;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.Manifest;

/**
 * What the manifest of one of Locker's jars says. Several releases have the same version, and differ in their commit,
 * which is abbreviated, and empty if the manifest names none.
 */
public record LockerJar(String module, String version, String commit) {

    /** Returns the jars that a loader sees. Classes in a directory, an image or a merged jar have no such manifest. */
    static List<LockerJar> allOf(ClassLoader loader) {
        List<LockerJar> jars = new ArrayList<>();
        try {
            for (URL directory : Collections.list(loader.getResources("io/locker/"))) {
                containing(directory).ifPresent(jars::add);
            }
        } catch (IOException | RuntimeException unreadable) {
            // The list is only for messages.
        }
        return jars;
    }

    /** Returns the jar that has a resource; empty if it is not one of Locker's, or cannot be read. */
    public static Optional<LockerJar> containing(URL resource) {
        try {
            Manifest manifest = resource.openConnection() instanceof JarURLConnection jar ? jar.getManifest() : null;
            return manifest == null ? Optional.empty() : of(manifest.getMainAttributes());
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static Optional<LockerJar> of(Attributes manifest) {
        String module = manifest.getValue("Automatic-Module-Name");
        String version = manifest.getValue("Implementation-Version");
        String commit = Objects.toString(manifest.getValue("Implementation-Build"), "");
        return module != null && module.startsWith("io.locker.") && version != null
                ? Optional.of(new LockerJar(module, version, commit))
                : Optional.empty();
    }

    /** Returns the version, with the commit after a plus sign if it is known. */
    String build() {
        return commit.isEmpty() ? version : version + "+" + commit;
    }

    @Override
    public String toString() {
        return module + "@" + build();
    }
}
