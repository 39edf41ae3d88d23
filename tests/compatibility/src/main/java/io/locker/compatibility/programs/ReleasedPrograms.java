package io.locker.compatibility.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Checks the last release against today's jars, and exits with 1 if a difference is not listed as intended. */
final class ReleasedPrograms {
    private final IntendedDifferences intended = new IntendedDifferences();
    private final List<String> problems = new ArrayList<>();
    private final Release release;
    private final Checkout today;

    private ReleasedPrograms(Release release, Checkout today) throws IOException {
        this.release = release;
        this.today = today;
    }

    /** The arguments are the release's directory, the modules that have an API, and the script's arguments. */
    public static void main(String[] arguments) throws Exception {
        Release release = new Release(Path.of(arguments[0]));
        Checkout today = new Checkout(List.of(arguments[1].split(",")));
        ReleasedPrograms programs = new ReleasedPrograms(release, today);
        release.compile(today);
        if (arguments.length == 2) {
            programs.checkAll();
        } else {
            programs.checkPart(arguments[2], List.of(arguments).subList(3, arguments.length));
        }
        if (!programs.problems.isEmpty()) {
            System.out.printf("%nToday's jars differ from the last release. Repair each difference, or list it with");
            System.out.printf(" its upgrade step in %s.%n%n", IntendedDifferences.FILE);
            programs.problems.stream().distinct().forEach(System.out::println);
            System.exit(1);
        }
    }

    private void checkAll() throws Exception {
        compareApi();
        for (Suite suite : release.suites()) {
            runTests(suite, List.of());
        }
        intended.unused().forEach(entry -> problems.add("This entry matches nothing; remove it: " + entry));
    }

    private void checkPart(String part, List<String> classes) throws Exception {
        if (part.equals("api")) {
            compareApi();
            return;
        }
        Suite suite = release.suites().stream()
                .filter(each -> each.name().equals(part))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The part is unknown. part=" + part));
        runTests(suite, classes);
    }

    private void compareApi() throws Exception {
        List<String> differences = ApiComparison.differences(release, today);
        List<String> unlisted =
                differences.stream().filter(each -> !intended.lists(each)).toList();
        problems.addAll(unlisted);
        System.out.printf(
                "api: %d types compared, %d intended differences, %d others%n",
                release.apiTypes().size(), differences.size() - unlisted.size(), unlisted.size());
    }

    private void runTests(Suite suite, List<String> classes) throws Exception {
        TestSelection selection = new TestSelection(release, suite, classes);
        System.out.printf("%s: %s%n", suite.name(), selection);
        Files.write(
                release.directory().resolve(suite.name() + "-left-out.txt"),
                selection.leftOut().entrySet().stream().map(Object::toString).toList());
        if (selection.classes().isEmpty()) {
            problems.add("No test was selected. part=" + suite.name() + " classes=" + classes);
        } else {
            problems.addAll(new TestJvm(release, suite, today).run(selection, intended));
        }
    }
}
