package io.locker.linkage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the POMs of applications into a directory, and builds them all with one start of Maven. */
final class Maven {
    private static final String IMPORT = "<type>pom</type><scope>import</scope>";

    private final Path directory;
    private final List<String> modules = new ArrayList<>();

    Maven(Path directory) {
        this.directory = directory;
    }

    /** Adds an application, and returns its directory. A library has its own version only if the BOM has none. */
    Path add(String name, Library bom, List<Library> libraries) throws IOException {
        String own = libraries.stream()
                .filter(library -> !library.version().isEmpty())
                .map(library -> library.asDependency(""))
                .collect(Collectors.joining());
        module(name + "-bom", "<packaging>pom</packaging>" + management(own));
        String boms = bom.asDependency(IMPORT) + new Library("linkage", name + "-bom", "1").asDependency(IMPORT);
        String dependencies = libraries.stream()
                .map(library -> library.managed().asDependency(""))
                .distinct()
                .collect(Collectors.joining());
        return module(name, management(boms) + "<dependencies>" + dependencies + "</dependencies>");
    }

    private static String management(String dependencies) {
        return "<dependencyManagement><dependencies>" + dependencies + "</dependencies></dependencyManagement>";
    }

    private Path module(String name, String content) throws IOException {
        modules.add("<module>" + name + "</module>");
        return write(directory.resolve(name), content);
    }

    private static Path write(Path project, String content) throws IOException {
        Files.writeString(
                Files.createDirectories(project).resolve("pom.xml"),
                "<project><modelVersion>4.0.0</modelVersion><groupId>linkage</groupId><artifactId>"
                        + project.getFileName() + "</artifactId><version>1</version>" + content + "</project>");
        return project;
    }

    void build(String... arguments) throws IOException, InterruptedException {
        write(directory, "<packaging>pom</packaging><modules>" + String.join("", modules) + "</modules>");
        run(directory, arguments);
    }

    static void run(Path project, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("./mvnw", "-B", "-q", "-ntp", "-f", project + "/pom.xml"));
        command.addAll(List.of(arguments));
        Commands.run(command);
    }
}
