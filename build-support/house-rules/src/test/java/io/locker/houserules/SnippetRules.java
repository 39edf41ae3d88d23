package io.locker.houserules;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules that Java and Kotlin in a document compile, and that JavaScript or Python in one runs: a block names its
 * language, and is cut verbatim from a marked region of {@code examples/} or of a module's tests.
 *
 * <p>A region stands between the lines {@code // region NAME} and {@code // endregion}, with {@code #} in Python. Its
 * common indentation does not count.
 *
 * <p>A line with the comment {@code // wrong} need not be in a region. The rest of its block must, apart from layout
 * and comments, so that a document can align the right line with the wrong one although the formatter would not.
 *
 * <p>A whole file on a page of {@code docs/start} needs no region, because {@code .ci/first-steps} builds and runs it.
 */
final class SnippetRules {

    private static final Set<String> QUOTED = Set.of("java", "kotlin", "js", "python");
    private static final Set<String> NOT_QUOTED =
            Set.of("text", "sh", "console", "sql", "json", "xml", "yaml", "properties", "ini", "mermaid");
    private static final Pattern WRONG = Pattern.compile("\\s// wrong\\b");
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)//.*");

    /** How a line of Java or Kotlin begins or ends, and one of a shell, an address or a program's output does not. */
    private static final Pattern JAVA_OR_KOTLIN = Pattern.compile(String.join(
            "|",
            "(;| \\{| \\})$",
            "^@[A-Z]",
            "^(import|package) [\\w.*]+$",
            "^(suspend )?fun |^va[lr] \\w+",
            "^(\\w+ = )?(new |return )?([\\w.]+|if )\\(.*\\)$"));

    private record Region(Path file, int line, List<String> lines) {}

    private SnippetRules() {}

    /** Code in a block that is marked as something else would be neither highlighted nor compiled. */
    static List<String> blocksNameTheirLanguage(Repository repository) {
        List<String> breaches = new ArrayList<>();
        for (Markdown document : repository.documents()) {
            for (Markdown.Fence fence : document.fences()) {
                String language = fence.language();
                if (!QUOTED.contains(language) && !NOT_QUOTED.contains(language)) {
                    breaches.add(repository.breach(document.file(), fence.line(), "names no known language"));
                } else if (language.equals("text")
                        && withoutComments(fence.body()).anyMatch(JAVA_OR_KOTLIN.asPredicate())) {
                    breaches.add(repository.breach(document.file(), fence.line(), "is code that is marked as text"));
                }
            }
        }
        return breaches;
    }

    static List<String> codeIsCutFromRegions(Repository repository) {
        List<String> breaches = new ArrayList<>();
        List<Region> regions = regions(repository, breaches);
        List<Region> unquoted = new ArrayList<>(regions);
        for (Markdown document : repository.documents()) {
            for (Markdown.Fence fence : document.fences()) {
                if (QUOTED.contains(fence.language()) && !isBuiltFromThePage(repository, document, fence)) {
                    List<Region> sources = regions.stream()
                            .filter(region -> quotes(fence.body(), region))
                            .toList();
                    unquoted.removeAll(sources);
                    if (sources.isEmpty()
                            && !code(withoutWrongLines(fence.body())).isEmpty()) {
                        String what = "is code that no marked region of examples/ or of a test contains";
                        breaches.add(repository.breach(document.file(), fence.line(), what));
                    }
                }
            }
        }
        for (Region region : unquoted) {
            breaches.add(repository.breach(region.file, region.line, "is a region that no document quotes"));
        }
        return breaches;
    }

    private static boolean isBuiltFromThePage(Repository repository, Markdown page, Markdown.Fence fence) {
        return repository.name(page.file()).startsWith("docs/start/")
                && page.lines().stream().anyMatch(line -> line.endsWith("as `pom.xml`:"))
                && fence.line() > 2
                && page.lines().get(fence.line() - 3).matches(".*as `src/main/java/\\S+\\.java`:");
    }

    private static boolean quotes(List<String> block, Region region) {
        List<String> right = withoutWrongLines(block);
        return unindented(block).equals(unindented(region.lines))
                || (right.size() < block.size() && code(right).equals(code(region.lines)));
    }

    private static List<Region> regions(Repository repository, List<String> breaches) {
        List<Region> regions = new ArrayList<>();
        List<Path> files = Stream.of(".java", ".kt", ".mjs", ".py")
                .flatMap(ending -> repository.files(ending).stream())
                .filter(file -> repository.name(file).matches("examples/.*|.*/src/test/(java|kotlin)/.*"))
                .toList();
        for (Path file : files) {
            List<String> lines = Repository.lines(file);
            int opened = -1;
            for (int at = 0; at < lines.size(); at++) {
                String line = lines.get(at).strip();
                if (line.startsWith("// region ") || line.startsWith("# region ")) {
                    opened = at;
                } else if ((line.equals("// endregion") || line.equals("# endregion")) && opened >= 0) {
                    regions.add(new Region(file, opened + 1, lines.subList(opened + 1, at)));
                    opened = -1;
                }
            }
            if (opened >= 0) {
                breaches.add(repository.breach(file, opened + 1, "is a region without an end"));
            }
        }
        return regions;
    }

    private static List<String> withoutWrongLines(List<String> lines) {
        return lines.stream().filter(WRONG.asPredicate().negate()).toList();
    }

    private static Stream<String> withoutComments(List<String> lines) {
        return lines.stream().map(line -> COMMENT.matcher(line).replaceFirst("").strip());
    }

    /** Returns the lines as one, without their comments and layout. */
    private static String code(List<String> lines) {
        return withoutComments(lines)
                .collect(Collectors.joining(" "))
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static String unindented(List<String> lines) {
        return String.join("\n", lines).stripIndent().strip();
    }
}
