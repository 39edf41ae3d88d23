package io.locker.houserules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.Locker;
import io.locker.guards.Offer;
import io.locker.jdbc.postgresql.PostgresOptions;
import io.locker.test.TestLocker;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A program takes locks with Locker's jars on the module path, on the class path, and divided between the two. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
@Tag("each-java")
class ModulePathTest {
    private static final String DECLARATION = """
            // region module
            module app {
                requires io.locker.core;
                requires java.sql;
            }
            // endregion
            """;
    private static final String PROGRAM = """
            package app;

            import io.locker.Locker;

            public class Main {
                public static void main(String[] addresses) throws Exception {
                    for (String address : addresses) {
                        if (address.equals("test")) {
                            Class.forName("io.locker.test.TestLocker").getConstructor().newInstance();
                            continue;
                        }
                        try (Locker locker = Locker.open(address)) {
                            locker.lock("a").acquire().close();
                        }
                    }
                    System.out.println("done in " + Locker.class.getModule());
                }
            }
            """;

    private Path directory;
    private String core;
    private List<String> backend;
    private String others;
    private String program;

    @BeforeAll
    void compileTheProgram(@TempDir Path temporary) throws Exception {
        directory = temporary;
        core = jarOf(Locker.class, "io.locker.core");
        backend = List.of(
                jarOf(PostgresOptions.class, "io.locker.jdbc"),
                jarOf(Class.forName("org.sqlite.JDBC"), "org.xerial.sqlitejdbc"));
        others = join(
                String.join(File.pathSeparator, backend),
                jarOf(Offer.class, "io.locker.guards"),
                jarOf(TestLocker.class, "io.locker.test"));
        program = compile("program", DECLARATION, PROGRAM);
    }

    @Test
    void theJarsWorkOnTheModulePath() {
        assertThat(run("-p", join(program, core, others), "-m", "app/app.Main", "test", "memory:", "file:modules"))
                .contains("done in module io.locker.core");
    }

    @Test
    void theJarsWorkOnTheClassPath() {
        assertThat(run("-cp", join(program, core, others), "app.Main", "test", "memory:", "file:classes"))
                .contains("done in unnamed module");
    }

    @Test
    void aBackendOnTheClassPathWorksWithTheCoreModule() {
        assertThat(run("-p", join(program, core), "-cp", others, "-m", "app/app.Main", "file:mixed"))
                .contains("done in module io.locker.core");
    }

    @Test
    void theTestLockerOnTheClassPathWorksWithTheCoreModule() {
        assertThat(run("-p", join(program, core), "-cp", others, "-m", "app/app.Main", "test"))
                .contains("done in module io.locker.core");
    }

    @Test
    void aModuleNeedsToRequireOnlyItsBackend() throws IOException {
        String app = compile("backend-only", "module app { requires io.locker.jdbc; requires java.sql; }", PROGRAM);

        assertThat(run("-p", join(app, core, others), "-m", "app/app.Main", "file:required"))
                .contains("done in module io.locker.core");
    }

    @Test
    void aBackendOnTheClassPathCanRunBeforeTheCore() throws IOException {
        String app = compile("backend-first", "module app { requires io.locker.jdbc; }", """
                package app;

                import io.locker.spi.BackendProvider;
                import io.locker.spi.BackendUri;
                import io.locker.spi.TimeSource;

                public class Main {
                    public static void main(String[] unused) {
                        var request = new BackendProvider.OpenRequest(
                                BackendUri.parse("file:first"), java.time.Duration.ofMinutes(1), TimeSource.system());
                        new io.locker.jdbc.file.FileBackendProvider().open(request).close();
                        System.out.println("done in " + BackendUri.class.getModule());
                    }
                }
                """);

        assertThat(run("-p", core, "--add-modules", "io.locker.core", "-cp", join(app, others), "app.Main"))
                .contains("done in module io.locker.core");
    }

    @Test
    void aBackendModuleThatNobodyRequiresIsFound() throws IOException {
        String declaration =
                "module own { requires io.locker.core; provides io.locker.spi.BackendProvider with own.Main; }";
        String backend = compile("own", declaration, """
                package own;

                import io.locker.spi.Backend;
                import io.locker.spi.BackendProvider;
                import io.locker.spi.BackendUri;
                import io.locker.spi.TimeSource;

                public class Main implements BackendProvider {
                    public java.util.Set<String> schemes() {
                        return java.util.Set.of("own");
                    }

                    public Backend open(OpenRequest request) {
                        return new io.locker.memory.MemoryBackendProvider().open(new OpenRequest(
                                BackendUri.parse("memory:"), java.time.Duration.ofMinutes(1), request.time()));
                    }
                }
                """);

        assertThat(run("-p", join(program, core, others, backend), "-m", "app/app.Main", "own:a", "own:b"))
                .contains("done in module io.locker.core");
    }

    @Test
    void aModuleReadsTheGuardsWithoutRequiringThem() throws IOException {
        String app = compile("guarded", DECLARATION, PROGRAM.replace("Locker.class", Offer.class.getName() + ".class"));

        assertThat(run("-p", join(app, core, others), "-m", "app/app.Main", "memory:"))
                .contains("done in module io.locker.guards");
    }

    @Test
    void theExplicitCoreExportsEveryPackage() {
        ModuleDescriptor module = ModuleFinder.of(explicitCore())
                .find("io.locker.core")
                .orElseThrow()
                .descriptor();

        assertThat(module.exports().stream().map(ModuleDescriptor.Exports::source))
                .as("the exports in core/src/main/module/module-info.java")
                .containsExactlyInAnyOrderElementsOf(module.packages());
    }

    @Test
    void theManualsRecipeLinksAnImageThatLocksInFiles() throws IOException {
        Markdown manual = Markdown.read(Repository.here().root().resolve("docs/reference/versions.md"));
        Path project = directory.resolve("recipe");
        Files.writeString(Files.createDirectories(project.resolve("src/app")).resolve("Main.java"), PROGRAM);
        Files.writeString(project.resolve("src/module-info.java"), onlyFence(manual, "java"));
        copyInto(project.resolve("modules"), explicitCore());
        for (String jar : backend) {
            copyInto(project.resolve("lib"), Path.of(jar));
        }
        String path = Path.of(System.getProperty("java.home"), "bin") + File.pathSeparator + System.getenv("PATH");

        TestProcess.Result result = TestProcess.command("sh", "-ec", onlyFence(manual, "sh"))
                .directory(project)
                .environment("PATH", path)
                .environment("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1")
                .run();

        assertThat(result.requireSuccess()).contains("done in module io.locker.core");
        assertThat(project.resolve("locks")).isNotEmptyDirectory();
    }

    private static String onlyFence(Markdown document, String language) {
        List<Markdown.Fence> fences = document.fences().stream()
                .filter(fence -> fence.language().equals(language))
                .toList();
        assertThat(fences).hasSize(1);
        return String.join("\n", fences.get(0).body());
    }

    private static void copyInto(Path folder, Path file) throws IOException {
        Files.copy(file, Files.createDirectories(folder).resolve(file.getFileName()));
    }

    @Test
    void anUnresolvedModuleIsNamedWithItsRemedy() throws IOException {
        String app = compile("unresolved", "module app { requires io.locker.core; }", PROGRAM);
        List<String> command = new ArrayList<>(List.of(ChildJvm.java(), "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("--limit-modules", "app", "-p", join(app, "" + explicitCore()), "-cp", others));
        command.addAll(List.of("-m", "app/app.Main", "file:unresolved"));

        assertThat(TestProcess.command(command).directory(directory).run().output())
                .contains("has not resolved a module", "java --add-modules. module=java.sql");
    }

    @Test
    @Tag("slow")
    void anImageWithTheExplicitCoreFindsBackendsBesideIt() {
        Path image = directory.resolve("image");
        String said = tool(
                "jlink",
                "-p",
                join(program, "" + explicitCore()),
                "--add-modules",
                "app,java.sql.rowset",
                "--output",
                "" + image);
        assertThat(image).as(said).exists();

        for (String path : List.of("--class-path", "--module-path")) {
            assertThat(run(image, path, others, "-m", "app/app.Main", "memory:", "file:linked"))
                    .contains("done in module io.locker.core");
        }
    }

    private Path explicitCore() {
        assumeTrue(!Path.of(core).startsWith(directory), "Maven has not packaged the core.");
        String name = "locker-core-" + System.getProperty("locker.version") + "-module.jar";
        Path installed = Path.of(core).resolveSibling(name);
        return Files.exists(installed)
                ? installed
                : Path.of(core).resolveSibling("module").resolve(name);
    }

    /** Returns the jar of a class. Before Maven has packaged a module, its classes are packed here. */
    private String jarOf(Class<?> type, String module) throws Exception {
        Path source =
                Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        if (!Files.isDirectory(source)) {
            return source.toString();
        }
        String jar = directory.resolve(module + ".jar").toString();
        assertThat(tool("jar", "--create", "--file", jar, "-C", source.toString(), "io"))
                .isEmpty();
        if (Files.exists(source.resolve("META-INF/services"))) {
            assertThat(tool("jar", "--update", "--file", jar, "-C", source.toString(), "META-INF/services"))
                    .isEmpty();
        }
        return jar;
    }

    /** Compiles a module with one class, and returns its directory. */
    private String compile(String name, String module, String source) throws IOException {
        Path classes = Files.createDirectory(directory.resolve(name));
        Path declaration = Files.writeString(classes.resolve("module-info.java"), module);
        Path main = Files.writeString(classes.resolve("Main.java"), source);
        assertThat(tool("javac", "-p", join(core, others), "-d", "" + classes, "" + declaration, "" + main))
                .isEmpty();
        return classes.toString();
    }

    private static String tool(String name, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        ToolProvider.findFirst(name).orElseThrow().run(writer, writer, arguments);
        return output.toString();
    }

    private String run(String... arguments) {
        return run(Path.of(System.getProperty("java.home")), arguments);
    }

    private String run(Path runtime, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(runtime.resolve("bin/java").toString());
        command.add("-XX:TieredStopAtLevel=1");
        command.addAll(List.of(arguments));
        return TestProcess.command(command).directory(directory).run().requireSuccess();
    }

    private static String join(String... paths) {
        return String.join(File.pathSeparator, paths);
    }
}
