package io.locker.benchmarks.features;

import io.locker.benchmarks.clients.Backend;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** An interface through which programs use Locker. */
enum Api {
    JAVA("Java", Feature.values()),
    SPRING("Spring", Feature.PERMIT, Feature.MULTI, Feature.TICK, Feature.SKIP, Feature.GUARD, Feature.LIST),
    QUARKUS("Quarkus", Feature.MULTI, Feature.TICK, Feature.SKIP, Feature.GUARD),
    COMMAND("command", Feature.PERMIT, Feature.TICK, Feature.SKIP, Feature.LIST),
    HTTP("HTTP", Feature.PERMIT, Feature.LIST),
    PYTHON("Python", Feature.PERMIT),
    NODE("Node", Feature.PERMIT);

    static final String QUARKUS_JAR = "benchmarks/quarkus/target/quarkus-app/quarkus-run.jar";

    private final String label;

    @SuppressWarnings("ImmutableEnumChecker") // only the constructor changes it
    private final Set<Feature> features = EnumSet.of(Feature.LOCK, Feature.SHARED);

    Api(String label, Feature... further) {
        this.label = label;
        features.addAll(List.of(further));
    }

    String label() {
        return label;
    }

    /** Returns the name in settings. */
    String title() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** An annotation makes one job of a method, so only Java runs many jobs. */
    boolean offers(Row row) {
        return features.contains(row.feature())
                && (this == JAVA || !row.feature().isJob() || row.size() == 1);
    }

    boolean usesHttp() {
        return this == HTTP || this == PYTHON || this == NODE;
    }

    /** The Quarkus application has the libraries of only three backends. */
    boolean reaches(Backend backend) {
        return backend == Backend.LOCKER
                || (this == QUARKUS ? backend == Backend.REDIS || backend == Backend.POSTGRESQL : !usesHttp());
    }

    /** Opens a caller, with the programs of a checkout whose path is absolute. */
    Caller open(Caller.Setup setup, Path checkout) throws IOException {
        return switch (this) {
            case JAVA -> new JavaCaller(setup);
            case SPRING -> new SpringCaller(setup);
            case QUARKUS ->
                new ProgramCaller(TestProcess.command(ChildJvm.java(), "-jar", QUARKUS_JAR)
                        .directory(checkout)
                        .environment("LOCKER_AT", setup.address())
                        .environment("QUARKUS_DATASOURCE_JDBC_URL", setup.database())
                        .environment("JOB", setup.job() + 0));
            case COMMAND -> new CommandCaller(checkout.resolve("locker"), setup);
            case HTTP -> new HttpCaller(setup.address());
            case PYTHON ->
                new ProgramCaller(
                        TestProcess.command("python3", "-B", "benchmarks/clients/features.py", setup.address())
                                .directory(checkout)
                                .environment("PYTHONPATH", "clients/python/src"));
            case NODE -> {
                // A script that is evaluated in the package's directory can import the package by its name.
                String script = Files.readString(checkout.resolve("benchmarks/clients/features.mjs"));
                yield new ProgramCaller(
                        TestProcess.command("node", "--input-type=module", "--eval", script, setup.address())
                                .directory(checkout.resolve("clients/node")));
            }
        };
    }
}
