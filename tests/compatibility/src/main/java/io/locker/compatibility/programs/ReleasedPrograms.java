package io.locker.compatibility.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks each release against today's jars, and exits with 1 if a difference is not listed as intended. */
final class ReleasedPrograms {
    private final Path work;
    private final Checkout today;
    private final IntendedDifferences intended = new IntendedDifferences();
    private final Set<String> listedTypes = new TreeSet<>();
    private final Set<List<String>> testsSeen = new HashSet<>();
    private final List<String> problems = new ArrayList<>();

    private ReleasedPrograms(Path work, Checkout today) throws IOException {
        this.work = work;
        this.today = today;
    }

    /** The arguments are the work directory, all releases, those to check, and the modules that have an API. */
    public static void main(String[] arguments) throws Exception {
        ReleasedPrograms programs =
                new ReleasedPrograms(Path.of(arguments[0]), new Checkout(List.of(arguments[3].split(","))));
        List<String> problems = programs.check(List.of(arguments[1].split(" ")), List.of(arguments[2].split(" ")));
        if (!problems.isEmpty()) {
            System.out.printf("%nToday's jars differ from a release. Repair each difference, or list it with its");
            System.out.printf(" reason in %s.%n%n", IntendedDifferences.FILE);
            problems.stream().distinct().forEach(System.out::println);
            System.exit(1);
        }
    }

    private List<String> check(List<String> all, List<String> selected) throws Exception {
        // The first releases listed only the core's API, so a type also counts if a later release listed it.
        for (String name : all) {
            listedTypes.addAll(ApiListing.under(work.resolve(name + "/sources")).types());
        }
        for (String name : selected) {
            Release release = new Release(name, work.resolve(name), listedTypes);
            release.compile(today);
            compareApi(release);
            for (Suite suite : release.suites()) {
                runTests(release, suite);
            }
        }
        for (String entry : intended.unused()) {
            // An entry for a test names its release. One for the API may belong to any.
            if (selected.containsAll(all) || selected.stream().anyMatch(name -> entry.startsWith("test " + name))) {
                problems.add("This entry matches nothing; remove it: " + entry);
            }
        }
        return problems;
    }

    private void compareApi(Release release) throws Exception {
        List<String> differences = ApiComparison.differences(release, today);
        List<String> unlisted =
                differences.stream().filter(each -> !intended.lists(each)).toList();
        problems.addAll(unlisted);
        System.out.printf(
                "%-9s API: %d types compared, %d intended differences, %d others%n",
                release.name(), release.apiTypes().size(), differences.size() - unlisted.size(), unlisted.size());
    }

    private void runTests(Release release, Suite suite) throws Exception {
        TestSelection selection = new TestSelection(release, suite, testsSeen);
        System.out.printf("%-9s %s: %s%n", release.name(), suite.name(), selection);
        Files.write(
                release.directory().resolve(suite.name() + "-left-out.txt"),
                selection.leftOut().entrySet().stream().map(Object::toString).toList());
        if (!selection.classes().isEmpty()) {
            problems.addAll(new TestJvm(release, suite, today).run(selection, intended));
        }
    }
}
