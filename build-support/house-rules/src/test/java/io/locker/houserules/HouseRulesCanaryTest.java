package io.locker.houserules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each of the {@link HouseRules} refuses a file that was planted to break it. */
class HouseRulesCanaryTest {

    private static final String MAIN = "core/src/main/java/io/locker/";

    @TempDir
    @SuppressWarnings("NullAway.Init") // JUnit sets it
    private Path directory;

    static Stream<Arguments> canaries() {
        return Stream.of(sources(), testsWithoutATier(), poms(), documents(), openings(), codeAsText(), snippets())
                .flatMap(each -> each);
    }

    private static Stream<Arguments> testsWithoutATier() {
        String rule = "each test has a tier";
        String file = "core/src/test/java/ATest.java";
        String body = " { @Test void works() {} }";
        return Stream.of(
                arguments(rule, file, "@Tag(\"weekly\") class ATest" + body, "has the tag weekly"),
                arguments(rule, file, "@Tag(\"alone\") class ATest" + body, "does not set test.alone"),
                arguments(rule, file, "class ATest { @Disabled @Test void works() {} }", "has a disabled test"),
                arguments(rule, file, "class ATest { @Test void a() { %s.of(); } }".formatted("Repetitions"), "scales"),
                arguments(rule, file, "class ACheck" + body, "ACheck is not found by Maven"),
                arguments(rule, file, "class B extends A {} abstract class A" + body, "B is not found by Maven"),
                arguments(rule, file, "abstract class ATest" + body, "no test extends it"),
                arguments(rule, file, "class ATest { class Inner" + body + "}", "Inner is not found by JUnit"),
                arguments(rule, "other/src/test/java/ATest.java", "class ATest" + body, "is in a project that"));
    }

    private static Stream<Arguments> poms() {
        String rule = "libraries leave applications alone";
        String list = "<dependencies><dependency><groupId>%s</groupId>%s</dependency></dependencies>";
        String excluding = list.formatted("a", "<exclusions><exclusion><groupId>b</groupId></exclusion></exclusions>");
        String managed = "<dependencyManagement>" + excluding + "</dependencyManagement>" + list.formatted("a", "");
        String pom = "<project>%s</project>";
        return Stream.of(
                arguments(rule, "core/pom.xml", pom.formatted(excluding), "excludes b: from a"),
                arguments(rule, "core/pom.xml", pom.formatted(managed), "excludes b: from a"),
                arguments(rule, "core/pom.xml", pom.formatted(list.formatted("io.netty", "")), "version of io.netty"));
    }

    private static Stream<Arguments> sources() {
        String type = "package io.locker;\n\nfinal class Canary {\n%s}\n";
        String longMethod = "    void lines() {\n" + "        lines();\n".repeat(61) + "    }\n";
        String test = "    @Test\n    void %s() {}\n";
        return Stream.of(
                arguments("files and lines are short", MAIN + "A.java", "/**/ a;\n".repeat(501), "500 lines of code"),
                arguments("files and lines are short", MAIN + "A.java", "//" + "x".repeat(119), "120 columns"),
                arguments("methods are short", MAIN + "A.java", type.formatted(longMethod), "more than 60 lines"),
                arguments(
                        "methods are short",
                        MAIN + "A.java",
                        type.formatted("    void six(int a, int b, int c, int d, int e, int f) {}\n"),
                        "more than 5 parameters"),
                arguments("packages are null-marked", MAIN + "A.java", "", "@NullMarked"),
                arguments("public types are API or internal", MAIN + "A.java", "public class A {}", "in no api.txt"),
                arguments(
                        "the machine has no floating point",
                        MAIN + "statemachine/A.java",
                        type.formatted("    long half(long n) { double h = n; return (long) h; }\n"),
                        "A.java:4: uses floating point"),
                arguments(
                        "the machine has no floating point",
                        MAIN + "statemachine/A.java",
                        type.formatted("    long most(long n) { return (long) (n * 0.9); }\n"),
                        "A.java:4: uses floating point"),
                arguments(
                        "only the codec knows documents",
                        "backends/a/src/main/java/A.java",
                        type.formatted("    String line = \"\\nwait \";\n"),
                        "A.java:4: has the start of a line"),
                arguments(
                        "tests start processes in one way",
                        "core/src/test/java/io/locker/A.java",
                        type.formatted("    Object builder = new ProcessBuilder();\n"),
                        "A.java:4: creates a ProcessBuilder"),
                arguments(
                        "test names are short sentences",
                        "core/src/test/java/io/locker/A.java",
                        type.formatted(test.formatted("a".repeat(61))),
                        "longer than 60"),
                arguments(
                        "test names are short sentences",
                        "core/src/test/java/io/locker/A.java",
                        type.formatted(test.formatted("testLocks")),
                        "prefix"));
    }

    private static Stream<Arguments> openings() {
        String rule = "backend pages have one template";
        String page = "# The `a:` backend\n\n## Address\n\n`io.locker:locker-a`, `Locker.open(\"a:\")`, `locker.at`\n";
        return Stream.of("sections Conditions", "section: `io.locker:", "section: Locker.open", "section: `locker.at`")
                .map(expected -> arguments(rule, "a.md", page, expected));
    }

    private static Stream<Arguments> codeAsText() {
        return Stream.of(
                        "lock.run(work);",
                        "lock.acquire()   // wrong: mixed with all other locks",
                        "new JdbcGuard()",
                        "guard = new JdbcGuard()",
                        "module app {",
                        "class Relay { Switch running; }",
                        "@Locked",
                        "import io.locker.kotlin.withLock",
                        "val hold = holds.current",
                        "suspend fun onOrder(order: Order)",
                        "lock.withLock { sell() }")
                .map(line -> "```text\n" + line + "\n```\n")
                .map(block -> arguments("blocks name their language", "a.md", block, "a.md:1: is code that is marked"));
    }

    private static Stream<Arguments> snippets() {
        String rule = "code is cut from regions";
        String region = "// region a\nint a;\n";
        return Stream.of(
                arguments("blocks name their language", "a.md", "```\nint a;\n```\n", "a.md:1: names no known"),
                arguments("blocks name their language", "a.md", "```kt\nval a = 1\n```\n", "a.md:1: names no known"),
                arguments(rule, "a.md", "```java\nint a;\n```\n", "a.md:1: is code that no"),
                arguments(rule, "a.md", "```kotlin\nval a = 1\n```\n", "a.md:1: is code that no"),
                arguments(rule, "a.md", "```js\nlet a;\n```\n", "a.md:1: is code that no"),
                arguments(rule, "a.md", "```java\nint a; // wrong\nint b; // right\n```\n", "a.md:1: is code that no"),
                arguments(rule, "examples/A.java", region + "// endregion\n", "A.java:1: is a region that no document"),
                arguments(rule, "examples/A.java", region, "A.java:1: is a region without an end"));
    }

    private static Stream<Arguments> documents() {
        return Stream.of(
                arguments("files and lines are short", "a.md", "x".repeat(121), "120 columns"),
                arguments("links resolve", "docs/a.md", "See [b](b.md).\n", "a.md:1: leads nowhere: b.md"),
                arguments("links resolve", "docs/a.md", "# A\n\n[b]: #absent\n", "leads nowhere: #absent"),
                arguments("headings make a tree", "a.md", "Text\n", "does not begin with a title"),
                arguments("headings make a tree", "a.md", "# A\n\n### B\n", "a.md:3: leaves out a level"),
                arguments("headings make a tree", "a.md", "# A\n\n## B\n\n## B\n", "a.md:5: says a heading twice"),
                arguments("headings make a tree", "a.md", "# A\n\n# B\n", "a.md:3: is a second title"),
                arguments("guides begin with code", "docs/guide/a.md", "\n".repeat(30) + "```sh\n```\n", "no code by"),
                arguments("README begins with code", "a.md", "", "README.md:1: is missing"),
                arguments("README begins with code", "README.md", "x\n".repeat(201), "more than 200 lines"),
                arguments("README begins with code", "README.md", "\n".repeat(25) + "```sh\n```\n", "no code by"),
                arguments(
                        "the track record names its tests",
                        "docs/contribute/track-record.md",
                        "| A1 | Two holders | here | NoContract |\n",
                        "track-record.md:1: A1 has no test, and does not say why"),
                arguments(
                        "every build tests the track record",
                        "ATest.java",
                        "@Tag(\"slow\") @Detects" + "KnownFault(\"A1\")\n",
                        "leaves out all tests of A1"),
                arguments(
                        "every build tests the track record",
                        "ATest.java",
                        "    @Tag(\"ci\")\n    class Nested {\n\n@Detects" + "KnownFault(\"A1\")\n",
                        "leaves out all tests of A1"),
                arguments(
                        "libraries list their API",
                        "backends/new/src/main/java/A.java",
                        "class A {}",
                        "backends/new:1: has no PublicApiTest"),
                arguments(
                        "the BOM names what is published",
                        "core/pom.xml",
                        "<project><artifactId>locker-core</artifactId></project>",
                        "names [], published are [locker-core]"));
    }

    @ParameterizedTest(name = "{0}: {3}")
    @MethodSource("canaries")
    void eachRuleDetectsAPlantedViolation(String rule, String file, String content, String expected)
            throws IOException {
        plant("pom.xml", "<project><version>1</version><modules><module>core</module></modules></project>");
        plant("build-support/bom/pom.xml", "<project><version>1</version></project>");
        plant(file, content);
        assertThat(Objects.requireNonNull(HouseRules.ALL.get(rule)).breaches(new Repository(directory)))
                .anyMatch(breach -> breach.contains(expected));
    }

    @Test
    void aLongGuideAndAReferenceWithoutCodePass() throws IOException {
        plant("docs/guide/a.md", "\n".repeat(29) + "```sh\n```\n" + "word\n".repeat(2000));
        plant("docs/reference/a.md", "word\n");
        assertThat(MarkdownRules.guidesBeginWithCode(new Repository(directory))).isEmpty();
    }

    @Test
    void onlyTheRightLinesOfAPairNeedARegion() throws IOException {
        plant("a.md", "```java\nvoid a() { }      // wrong\nvoid a() { b(); } // right\n```\n");
        plant("b.md", "```kotlin\nlock.run { } // wrong: takes no lock\n```\n");
        plant("core/src/test/java/A.java", "// region a\nvoid a() {\n    b();\n}\n// endregion\n");
        assertThat(SnippetRules.codeIsCutFromRegions(new Repository(directory))).isEmpty();
    }

    @Test
    void onlyTheFilesOfAFirstProgramNeedNoRegion() throws IOException {
        String file = "Save this as `src/main/java/A.java`:\n\n```java\nclass A {}\n```\n";
        String project = "Save this as `pom.xml`:\n" + file;
        plant("docs/guide/a.md", project);
        plant("docs/start/b.md", file);
        plant("docs/start/c.md", project + "\n```java\nint a;\n```\n");
        assertThat(SnippetRules.codeIsCutFromRegions(new Repository(directory)))
                .map(breach -> breach.substring(0, breach.indexOf(": ")))
                .containsExactly("docs/guide/a.md:4", "docs/start/b.md:3", "docs/start/c.md:8");
    }

    @Test
    void aRegionOfTheProductIsNoSourceOfASnippet() throws IOException {
        plant("a.md", "```java\nint a;\n```\n");
        plant(MAIN + "A.java", "// region a\nint a;\n// endregion\n");
        assertThat(SnippetRules.codeIsCutFromRegions(new Repository(directory)))
                .singleElement()
                .asString()
                .startsWith("a.md:1: is code that no");
    }

    @Test
    void onlyCodeCountsTowardsTheLengthOfAFile() throws IOException {
        plant(MAIN + "A.java", "import a.B;\n\n/**\n * Text.\n */\n// Text.\nint a;\n".repeat(500));
        assertThat(LengthRules.filesAndLines(new Repository(directory))).isEmpty();
    }

    @Test
    void aMarkCoversItsOwnPackageAndNoApi() throws IOException {
        plant("core/api.txt", "package a\npublic class Offered\n");
        plant(MAIN + "a/package-info.java", "@ApiStatus.Internal package a;");
        plant(MAIN + "a/Hidden.java", "package a; public class Hidden {}");
        plant(MAIN + "a/Offered.java", "package a; public class Offered {}");
        plant(MAIN + "a/b/Marked.java", "package a.b; @ApiStatus.Internal public class Marked {}");
        plant(MAIN + "a/b/Unmarked.java", "package a.b; public class Unmarked {}");
        assertThat(ApiRules.publicTypesAreApiOrInternal(new Repository(directory)))
                .satisfiesExactly(
                        first -> assertThat(first).contains("Offered.java:1: is API"),
                        second -> assertThat(second).contains("Unmarked.java:1: is in no api.txt"));
    }

    @Test
    void everyRuleIsTestedWithAPlantedViolation() {
        Set<Object> covered = canaries().map(canary -> canary.get()[0]).collect(Collectors.toSet());
        assertThat(covered).isEqualTo(HouseRules.ALL.keySet());
    }

    private void plant(String file, String content) throws IOException {
        Path path = directory.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, content);
    }
}
