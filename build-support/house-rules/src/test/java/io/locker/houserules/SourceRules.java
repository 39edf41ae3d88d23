package io.locker.houserules;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.PrimitiveTypeTree;
import com.sun.source.tree.Tree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.type.TypeKind;

/** Rules that class files cannot show: local variables, blocks, names and packages as they are written. */
final class SourceRules {

    private static final int TEST_NAME_LENGTH = 60;
    private static final Set<TypeKind> FLOATING = Set.of(TypeKind.FLOAT, TypeKind.DOUBLE);
    private static final Pattern DOCUMENT_LINE =
            Pattern.compile("\n?(drawn|hold|upgrade|linger|wait|result|broken|value) ");

    private SourceRules() {}

    /** Rounding may differ where order and equality decide who holds a lock. */
    static List<String> machineHasNoFloatingPoint(Repository repository) {
        return scanRoom(repository, "io.locker.statemachine", (source, tree, found) -> {
            boolean type =
                    tree instanceof PrimitiveTypeTree primitive && FLOATING.contains(primitive.getPrimitiveTypeKind());
            boolean value = tree instanceof LiteralTree literal
                    && (literal.getValue() instanceof Double || literal.getValue() instanceof Float);
            if (type || value) {
                found.add("uses floating point");
            }
        });
    }

    /** A search for a line of a lock's document would silently find nothing after a change of the codec. */
    static List<String> onlyTheCodecKnowsDocuments(Repository repository) {
        List<Path> files = repository.javaFiles().stream()
                .filter(file -> repository.name(file).matches("(core|backends|server)/(.*/)?src/main/.*"))
                .filter(file -> !file.endsWith("LockDocumentCodec.java"))
                .toList();
        return JavaSource.scan(repository, files, (source, tree, found) -> {
            if (tree instanceof LiteralTree literal
                    && literal.getValue() instanceof String text
                    && DOCUMENT_LINE.matcher(text).matches()) {
                found.add("has the start of a line of a lock's document; ask LockDocumentCodec");
            }
        });
    }

    /** A process that is started by hand easily lacks a deadline, or outlives its test. */
    static List<String> testsStartProcessesInOneWay(Repository repository) {
        List<Path> files = repository.javaFiles().stream()
                .filter(file -> repository.name(file).matches("(testkit|tests/support|benchmarks)/.*|.*/src/test/.*"))
                .filter(file -> !file.endsWith("io/locker/testkit/TestProcess.java"))
                .toList();
        return JavaSource.scan(repository, files, (source, tree, found) -> {
            if (tree instanceof NewClassTree created
                    && created.getIdentifier().toString().endsWith("ProcessBuilder")) {
                found.add("creates a ProcessBuilder; use TestProcess");
            }
        });
    }

    /** A name says what is true, in one sentence without a prefix. */
    static List<String> testNamesAreShortSentences(Repository repository) {
        return JavaSource.scan(repository, repository.javaFiles(), (source, tree, found) -> {
            if (tree instanceof MethodTree method && isTest(method)) {
                String name = method.getName().toString();
                if (name.length() > TEST_NAME_LENGTH) {
                    found.add(name + " is longer than " + TEST_NAME_LENGTH + " characters");
                }
                if (name.matches("(test|should)([A-Z_].*)?")) {
                    found.add(name + " has a prefix that says nothing");
                }
            }
        });
    }

    private static boolean isTest(MethodTree method) {
        return method.getModifiers().getAnnotations().stream()
                .map(AnnotationTree::getAnnotationType)
                .map(Tree::toString)
                .anyMatch(Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory")::contains);
    }

    /** Only a package that says so is checked for null. */
    static List<String> packagesAreNullMarked(Repository repository) {
        List<String> breaches = new ArrayList<>();
        Set<Path> seen = new HashSet<>();
        for (Path file : repository.javaFiles()) {
            Path directory = file.resolveSibling("");
            boolean inPackage = repository.name(file).contains("src/main/java/") && !file.endsWith("module-info.java");
            if (inPackage && seen.add(directory)) {
                Path info = file.resolveSibling("package-info.java");
                if (!Files.exists(info) || !Repository.lines(info).contains("@NullMarked")) {
                    breaches.add(repository.breach(info, 1, "does not make the package @NullMarked"));
                }
            }
        }
        return breaches;
    }

    private static List<String> scanRoom(Repository repository, String room, JavaSource.TreeCheck look) {
        String directory = "src/main/java/" + room.replace('.', '/') + "/";
        List<Path> files = repository.javaFiles().stream()
                .filter(file -> repository.name(file).contains(directory))
                .toList();
        return JavaSource.scan(repository, files, look);
    }
}
