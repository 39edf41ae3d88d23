package io.locker.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What a benchmark writes down. */
final class BenchmarkOutput {
    private BenchmarkOutput() {}

    /** Runs a benchmark to its end, in a directory, and reads what it wrote. */
    static String of(Path directory, String name, String... settings) throws Exception {
        Stream<String> places = placesOf(name).stream().map(setting -> setting + directory);
        List<String> args = Stream.of(Stream.of(name), Stream.of(settings), places)
                .flatMap(given -> given)
                .toList();
        assertThat(Benchmarks.run(args, System.out, System.err)).isZero();
        return Files.readString(directory.resolve(name + ".json"));
    }

    /** Returns the settings that name a directory. Some benchmarks have only servers, which use a temporary one. */
    static List<String> placesOf(String name) {
        boolean onlyServers = List.of("failover", "multi-locks", "orders", "transactions", "features")
                .contains(name);
        return onlyServers ? List.of("--results=") : List.of("--results=", "--directory=");
    }
}
