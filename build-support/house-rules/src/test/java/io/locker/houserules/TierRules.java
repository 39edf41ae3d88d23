package io.locker.houserules;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/**
 * The rule that some tier runs each test. A test without a tag belongs to the plain build, so the rule looks for the
 * ways in which Maven or JUnit can overlook a test. It matches types by their simple names.
 */
final class TierRules {
    private static final List<String> TAGS =
            List.of("ci", "slow", "alone", "crowd", "each-java", "scales", "lock-contract");
    private static final Pattern GROWS_IN_FULL_TIER =
            Pattern.compile("Repetitions\\.\\w+\\(|getBoolean\\(\"test\\.full");
    private static final Set<String> TESTS =
            Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate", "FuzzTest", "Nested");
    private static final String FOUND_BY_SUREFIRE = "Test.*|.*Tests?|.*TestCase";

    private final Repository repository;
    private final List<Type> types = new ArrayList<>();
    private final List<String> breaches = new ArrayList<>();

    private record Type(JavaSource source, ClassTree tree, boolean isTopLevel) {
        String name() {
            return tree.getSimpleName().toString();
        }

        Stream<String> parents() {
            return Stream.<Tree>concat(Stream.ofNullable(tree.getExtendsClause()), tree.getImplementsClause().stream())
                    .map(TierRules::simpleName);
        }

        Stream<ModifiersTree> members() {
            return tree.getMembers().stream().flatMap(member -> {
                if (member instanceof MethodTree method) {
                    return Stream.of(method.getModifiers());
                }
                return member instanceof ClassTree nested ? Stream.of(nested.getModifiers()) : Stream.empty();
            });
        }

        boolean isAbstract() {
            return tree.getKind() == Tree.Kind.INTERFACE
                    || tree.getModifiers().getFlags().contains(Modifier.ABSTRACT);
        }
    }

    private TierRules(Repository repository) {
        this.repository = repository;
    }

    static List<String> eachTestHasATier(Repository repository) {
        TierRules rules = new TierRules(repository);
        List<Path> files = repository.javaFiles().stream()
                .filter(file -> repository.name(file).matches("(testkit|tests/support)/src/.*|.*/src/test/java/.*"))
                .toList();
        for (JavaSource source : JavaSource.parse(files)) {
            source.types().forEach(tree -> rules.collect(new Type(source, tree, true)));
        }
        rules.typesWithTests().forEach(rules::check);
        return rules.breaches.stream().distinct().sorted().toList();
    }

    private void collect(Type type) {
        types.add(type);
        for (Tree member : type.tree().getMembers()) {
            if (member instanceof ClassTree nested) {
                collect(new Type(type.source(), nested, false));
            }
        }
    }

    /** Returns the types that declare tests, or inherit them from an abstract type. */
    private Set<Type> typesWithTests() {
        Set<Type> found = new HashSet<>();
        List<Type> next = types.stream()
                .filter(type -> type.members().flatMap(TierRules::annotations).anyMatch(TESTS::contains))
                .toList();
        while (found.addAll(next)) {
            List<String> names =
                    next.stream().filter(Type::isAbstract).map(Type::name).toList();
            next = types.stream()
                    .filter(type -> type.parents().anyMatch(names::contains))
                    .toList();
        }
        return found;
    }

    private void check(Type type) {
        String project = repository.name(type.source().file()).replaceFirst("/src/.*", "");
        if (!contains("pom.xml", "<module>" + project + "</module>") && !contains(".ci/check", project)) {
            report(type, "is in a project that neither pom.xml nor .ci/check builds");
        }
        checkDiscovery(type, project);
        checkGrowth(type);
        Stream.concat(Stream.of(type.tree().getModifiers()), type.members())
                .flatMap(modifiers -> modifiers.getAnnotations().stream())
                .forEach(annotation -> checkAnnotation(type, annotation, project));
    }

    /** The full tier repeats no test of CI unless its tag says that it then does more. */
    private void checkGrowth(Type type) {
        String source = type.isTopLevel() ? type.tree().toString() : "";
        if (GROWS_IN_FULL_TIER.matcher(source).find()
                && !source.matches("(?s).*@Tag\\((value = )?\"(scales|slow)\".*")) {
            report(type, "does more in the full tier, which runs it only with the tag scales");
        }
    }

    private void checkDiscovery(Type type, String project) {
        if (type.isAbstract()) {
            if (types.stream().flatMap(Type::parents).noneMatch(type.name()::equals)) {
                report(type, "is abstract, and no test extends it");
            }
        } else if (type.isTopLevel()) {
            if (!type.name().matches(FOUND_BY_SUREFIRE) && !isLaunched(type, project)) {
                report(type, "is not found by Maven; end its name with Test");
            }
        } else if (annotations(type.tree().getModifiers()).noneMatch("Nested"::equals) && !isLaunched(type, project)) {
            report(type, "is not found by JUnit; mark it @Nested");
        }
    }

    /** Returns whether a test launches the class itself, as those of the JUnit extensions and the fuzzer do. */
    private boolean isLaunched(Type type, String project) {
        return types.stream()
                .filter(Type::isTopLevel)
                .map(other -> repository.name(other.source().file()))
                .filter(file -> file.startsWith(project + "/src/test/"))
                .anyMatch(file -> contains(file, type.name() + ".class") || contains(file, "." + type.name() + "\""));
    }

    private void checkAnnotation(Type type, AnnotationTree annotation, String project) {
        String name = simpleName(annotation.getAnnotationType());
        if (name.equals("Disabled")) {
            report(type, "has a disabled test");
        } else if (name.equals("Tag") && annotation.getArguments().get(0) instanceof LiteralTree literal) {
            String tag = literal.getValue().toString();
            if (!TAGS.contains(tag)) {
                report(type, "has the tag " + tag + ", which is none of " + TAGS);
            } else if (tag.equals("alone") && !contains(project + "/pom.xml", "<test.alone>test<")) {
                report(type, "has the tag alone, but its module does not set test.alone");
            }
        }
    }

    private boolean contains(String file, String text) {
        Path path = repository.root().resolve(file);
        return Files.exists(path) && Repository.lines(path).stream().anyMatch(line -> line.contains(text));
    }

    private void report(Type type, String what) {
        JavaSource source = type.source();
        breaches.add(repository.breach(source.file(), source.firstLine(type.tree()), type.name() + " " + what));
    }

    private static Stream<String> annotations(ModifiersTree modifiers) {
        return modifiers.getAnnotations().stream().map(annotation -> simpleName(annotation.getAnnotationType()));
    }

    private static String simpleName(Tree type) {
        return type.toString().replaceFirst("<.*", "").replaceFirst(".*\\.", "");
    }
}
