package io.locker.compatibility.clients;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A version of Locker.
 *
 * @param name a release's commit, or "today"
 * @param checkout its sources, in which the command has been built
 */
record Version(String name, Path checkout) {

    /** Returns the class path of a {@link Contender} of this version. */
    String classPath() throws IOException {
        Path programs = Path.of(URI.create(Contender.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        try (Stream<Path> files = Files.walk(checkout.resolve("cli/target/lib"))) {
            return Stream.concat(
                            Stream.of(programs),
                            files.filter(file -> file.toString().endsWith(".jar")))
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }
}
