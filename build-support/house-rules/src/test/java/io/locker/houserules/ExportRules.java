package io.locker.houserules;

import com.sun.source.tree.ExportsTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rule that the core exports what the other published modules import. They are compiled on the class path, so a
 * missing export would fail only at run time, in a modular program.
 */
final class ExportRules {

    private static final Pattern MODULE_NAME = Pattern.compile("<module\\.name>(.+)</module\\.name>");
    private static final Pattern IMPORTED_PACKAGE =
            Pattern.compile("import (?:static )?(io\\.locker[.a-z]*)\\.[A-Z].*");

    private ExportRules() {}

    static List<String> coreExportsWhatIsImported(Repository repository) {
        Path core = repository.root().resolve("core/src/main/java");
        List<ExportsTree> exports = new ArrayList<>();
        JavaSource.scan(repository, List.of(core.resolve("module-info.java")), (source, tree, found) -> {
            if (tree instanceof ExportsTree directive) {
                exports.add(directive);
            }
        });
        List<String> breaches = new ArrayList<>();
        List<Path> files = repository.javaFiles();
        for (Path pom : repository.files("pom.xml")) {
            String text = String.join("\n", Repository.lines(pom));
            Matcher module = MODULE_NAME.matcher(text);
            Path sources = pom.resolveSibling("src/main/java");
            if (!module.find() || text.contains("<maven.deploy.skip>") || sources.equals(core)) {
                continue;
            }
            for (Path file :
                    files.stream().filter(each -> each.startsWith(sources)).toList()) {
                importedPackages(file).stream()
                        .filter(name -> Files.isDirectory(core.resolve(name.replace('.', '/'))))
                        .filter(name -> exports.stream().noneMatch(each -> allows(each, name, module.group(1))))
                        .map(name -> "imports " + name + ", which the core does not export to " + module.group(1))
                        .forEach(what -> breaches.add(repository.breach(file, 1, what)));
            }
        }
        return breaches;
    }

    private static List<String> importedPackages(Path file) {
        return Repository.lines(file).stream()
                .map(IMPORTED_PACKAGE::matcher)
                .filter(Matcher::matches)
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }

    private static boolean allows(ExportsTree directive, String name, String module) {
        return directive.getPackageName().toString().equals(name)
                && (directive.getModuleNames() == null
                        || directive.getModuleNames().stream()
                                .anyMatch(target -> target.toString().equals(module)));
    }
}
