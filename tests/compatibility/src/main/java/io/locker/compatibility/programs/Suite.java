package io.locker.compatibility.programs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A project of a release whose tests act as a user's program.
 *
 * @param name the name in reports
 * @param directory the project in the release's sources
 * @param isProgram whether the main sources belong to the program, and not to Locker
 * @param module today's module that supplies the class path
 * @param libraries a pattern for the file names that are taken from that class path
 */
record Suite(String name, Path directory, boolean isProgram, String module, String libraries) {
    static final String STARTER = "integrations/spring-boot-starter";
    private static final String TEST_LOCKER = "integrations/test";

    /** Spring Boot configures every library that it finds, so the quick start gets only those of its own POM. */
    private static final String QUICK_START_LIBRARIES = "(locker|junit|opentest4j|assertj|byte-buddy|sqlite|slf4j"
            + "|micrometer-(observation|commons)|spring-(core|jcl|beans|context|aop|expression|test)"
            + "|spring-boot(-test)?(-autoconfigure)?(?=-\\d))-.*";

    /** Returns the suites in a release's sources. */
    static List<Suite> in(Path sources) {
        Path quickStart = sources.resolve("examples/applications/quick-start");
        return List.of(
                new Suite("examples", sources.resolve("examples"), true, "examples", ".*"),
                new Suite("test-locker", sources.resolve(TEST_LOCKER), false, TEST_LOCKER, ".*"),
                new Suite("starter", sources.resolve(STARTER), false, STARTER, ".*"),
                new Suite("quick-start", quickStart, true, STARTER, QUICK_START_LIBRARIES));
    }

    /** Returns the directories that belong to the program, of the kind {@code java} or {@code resources}. */
    List<Path> roots(String kind) {
        return (isProgram ? Stream.of("test", "main") : Stream.of("test"))
                .map(set -> directory.resolve("src/" + set + "/" + kind))
                .filter(Files::isDirectory)
                .toList();
    }
}
