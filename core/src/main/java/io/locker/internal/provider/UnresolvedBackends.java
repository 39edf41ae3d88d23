package io.locker.internal.provider;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.spi.BackendProvider;
import java.io.File;
import java.lang.module.Configuration;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The backends in explicit modules that are on the module path, but that no module requires. The JVM leaves them out,
 * because the core is an automatic module and cannot declare that it uses {@link BackendProvider}.
 */
final class UnresolvedBackends {
    @GuardedBy("UnresolvedBackends.class")
    private static @Nullable ModuleLayer layer;

    private UnresolvedBackends() {}

    /** Returns their providers; none unless the core is on the module path of the JVM. */
    static Iterable<BackendProvider> providers() {
        String path = System.getProperty("jdk.module.path");
        if (path == null
                || !ModuleLayer.boot()
                        .equals(UnresolvedBackends.class.getModule().getLayer())) {
            return List.of();
        }
        return ServiceLoader.load(keepFirst(resolve(path)), BackendProvider.class);
    }

    /** All clients share one copy of a backend's classes. */
    private static synchronized ModuleLayer keepFirst(Configuration modules) {
        if (layer == null) {
            layer = ModuleLayer.boot().defineModulesWithOneLoader(modules, ClassLoader.getSystemClassLoader());
        }
        return layer;
    }

    private static Configuration resolve(String path) {
        ModuleFinder finder = ModuleFinder.of(
                Stream.of(path.split(File.pathSeparator, -1)).map(Path::of).toArray(Path[]::new));
        List<String> backends = finder.findAll().stream()
                .map(ModuleReference::descriptor)
                .filter(module -> module.provides().stream()
                        .anyMatch(provided -> provided.service().equals(BackendProvider.class.getName())))
                .map(ModuleDescriptor::name)
                .toList();
        return ModuleLayer.boot().configuration().resolve(ModuleFinder.of(), finder, backends);
    }
}
