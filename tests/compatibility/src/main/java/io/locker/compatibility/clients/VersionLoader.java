package io.locker.compatibility.clients;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Enumeration;

/**
 * Loads the core and the MongoDB backend of one checkout, and a {@link LockerClient} that is linked with them. It hides
 * the Locker of the class path, which the launcher of the server needs.
 */
final class VersionLoader extends URLClassLoader {

    VersionLoader(Path checkout) throws IOException {
        super(new URL[] {
            LockerClient.class.getProtectionDomain().getCodeSource().getLocation(),
            checkout.resolve("core/target/classes").toUri().toURL(),
            checkout.resolve("backends/mongodb/target/classes").toUri().toURL()
        });
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("io.locker.") || name.equals(FloorCheck.Client.class.getName())) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }

    /** Lists only the checkout's resources, so that Locker finds no backend of the class path. */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return findResources(name);
    }
}
