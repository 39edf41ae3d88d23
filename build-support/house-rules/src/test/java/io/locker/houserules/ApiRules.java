package io.locker.houserules;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/** The rules that each library lists its API, and that tools can tell it from the other public types. */
final class ApiRules {

    private static final String PRODUCT = "(core|cli|guards|server|ui|(backends|integrations)/[^/]+)/src/main/java/.*";
    private static final Pattern LISTED_TYPE = Pattern.compile("public .*?(?:class|interface|enum|record) (\\w+)");

    private ApiRules() {}

    static List<String> librariesListTheirApi(Repository repository) {
        List<Path> tests = Stream.of("PublicApiTest.java", "PublicApiTest.kt")
                .flatMap(name -> repository.files(name).stream())
                .toList();
        return Stream.of(".java", ".kt")
                .flatMap(ending -> repository.files(ending).stream())
                .map(repository::name)
                .filter(name -> name.matches("(backends|integrations)/[^/]+/src/main/.*"))
                .map(name -> repository.root().resolve(name.substring(0, name.indexOf("/src/"))))
                .distinct()
                .filter(module -> tests.stream().noneMatch(test -> test.startsWith(module)))
                .map(module -> repository.breach(module, 1, "has no PublicApiTest that extends ApiContract"))
                .toList();
    }

    /** A mark on a package does not apply to its subpackages. */
    static List<String> publicTypesAreApiOrInternal(Repository repository) {
        Set<String> offered = offeredTypes(repository);
        List<JavaSource> sources = JavaSource.parse(repository.javaFiles().stream()
                .filter(file -> repository.name(file).matches(PRODUCT))
                .toList());
        Set<String> internalPackages = sources.stream()
                .filter(source -> marksInternal(source.unit().getPackageAnnotations()))
                .map(ApiRules::packageOf)
                .collect(Collectors.toSet());
        List<String> breaches = new ArrayList<>();
        for (JavaSource source : sources) {
            for (ClassTree type : source.types()) {
                boolean isPublic = type.getModifiers().getFlags().contains(Modifier.PUBLIC);
                boolean isApi = offered.contains(packageOf(source) + "." + type.getSimpleName());
                boolean isMarked = internalPackages.contains(packageOf(source))
                        || marksInternal(type.getModifiers().getAnnotations());
                if (isPublic && isApi == isMarked) {
                    String what = isApi
                            ? "is API, but it or its package has @ApiStatus.Internal"
                            : "is in no api.txt, and neither it nor its package has @ApiStatus.Internal";
                    breaches.add(repository.breach(source.file(), source.firstLine(type), what));
                }
            }
        }
        return breaches;
    }

    /** Returns the listed types, and the auto-configurations, which an application names to import or exclude them. */
    private static Set<String> offeredTypes(Repository repository) {
        Set<String> types = new HashSet<>();
        repository.files(".AutoConfiguration.imports").forEach(file -> types.addAll(Repository.lines(file)));
        for (Path list : repository.files("api.txt")) {
            String inPackage = "";
            for (String line : Repository.lines(list)) {
                Matcher type = LISTED_TYPE.matcher(line);
                if (line.startsWith("package ")) {
                    inPackage = line.substring("package ".length());
                } else if (type.lookingAt()) {
                    types.add(inPackage + "." + type.group(1));
                }
            }
        }
        return types;
    }

    private static String packageOf(JavaSource source) {
        return String.valueOf(source.unit().getPackageName());
    }

    private static boolean marksInternal(List<? extends AnnotationTree> annotations) {
        return annotations.stream()
                .anyMatch(each -> each.getAnnotationType().toString().endsWith("ApiStatus.Internal"));
    }
}
