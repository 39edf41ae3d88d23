package io.locker.linkage;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs programs, each in a new class loader that has the JDK and some of an application's jars, and nothing else.
 *
 * <p>A <i>layer</i> is a set of libraries whose classes are loaded only once. A program uses a layer only if it has all
 * of its jars, so no class of the program can reach a jar that is absent. Locker's classes are in no layer.
 */
final class Launcher {
    private final Map<Set<String>, URLClassLoader> layers = new LinkedHashMap<>();
    private final Graph graph;
    private final Path programs;

    /** Each layer is a list of artifacts, separated by spaces, and follows the layers that it contains. */
    Launcher(Graph graph, Path programs, List<String> layers) {
        this.graph = graph;
        this.programs = programs;
        for (String layer : layers) {
            List<String> declared = List.of(layer.split(" ", -1));
            if (graph.all().containsAll(declared)) {
                Set<String> artifacts = graph.closureOf(declared);
                this.layers.put(artifacts, new Loader(graph.jarsOf(artifacts), layersIn(artifacts)));
            }
        }
    }

    private List<URLClassLoader> layersIn(Set<String> artifacts) {
        return layers.keySet().stream()
                .filter(artifacts::containsAll)
                .map(layers::get)
                .toList();
    }

    /** Calls {@code program.Main}. The loader stays open, because the program's threads may end later. */
    void run(Set<String> artifacts, List<String> arguments) throws ReflectiveOperationException {
        List<Path> path = new ArrayList<>(graph.jarsOf(artifacts));
        path.add(programs);
        ClassLoader loader = new Loader(path, layersIn(artifacts));
        Object words = arguments.toArray(String[]::new);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            loader.loadClass("program.Main").getMethod("main", String[].class).invoke(null, words);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    static URLClassLoader loaderOf(List<Path> jars) {
        return new Loader(jars, List.of());
    }

    private static final class Loader extends URLClassLoader {
        static {
            registerAsParallelCapable();
        }

        private final List<URLClassLoader> layers;

        Loader(List<Path> path, List<URLClassLoader> layers) {
            super(path.stream().map(Loader::urlOf).toArray(URL[]::new), getPlatformClassLoader());
            this.layers = layers;
        }

        private static URL urlOf(Path entry) {
            try {
                return entry.toUri().toURL();
            } catch (MalformedURLException e) {
                throw new IllegalArgumentException(e);
            }
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            String file = name.replace('.', '/') + ".class";
            for (URLClassLoader layer : layers) {
                if (layer.findResource(file) != null) {
                    return layer.loadClass(name);
                }
            }
            return super.findClass(name);
        }
    }
}
