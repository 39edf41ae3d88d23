package io.locker.compatibility.programs;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.ClassFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.bytecode.AnnotationDefaultAttribute;

/** Finds the changes to a release's API that stop a program from compiling or linking. */
final class ApiComparison {
    private final Set<String> differences = new TreeSet<>();

    private ApiComparison() {}

    /** Returns each difference in the form of an entry in the list of intended differences. */
    static List<String> differences(Release release, Checkout today) throws IOException {
        ApiComparison comparison = new ApiComparison();
        compareJars(release, today).forEach(comparison::addType);
        Set<String> offeredToday = ApiListing.under(Checkout.ROOT).otherLines();
        ApiListing.under(release.sources()).otherLines().stream()
                .filter(line -> !offeredToday.contains(line))
                .forEach(line -> comparison.differences.add("api REMOVED " + line));
        return List.copyOf(comparison.differences);
    }

    private static List<JApiClass> compareJars(Release release, Checkout today) throws IOException {
        Path jar = release.jar();
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(withLibraries(List.of(jar), today));
        options.setNewClassPath(withLibraries(today.jars(), today));
        ClassFilter api = type -> release.apiTypes().contains(Release.topLevel(type.getName()));
        options.getFilters().getIncludes().add(api);
        return new JarArchiveComparator(options).compare(archives(List.of(jar)), archives(today.jars()));
    }

    private static List<String> withLibraries(List<Path> jars, Checkout today) throws IOException {
        return Stream.concat(jars.stream(), today.libraries().stream())
                .map(Path::toString)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static List<JApiCmpArchive> archives(List<Path> jars) {
        return jars.stream().map(jar -> new JApiCmpArchive(jar.toFile(), "0")).toList();
    }

    private void addType(JApiClass type) {
        if (type.getChangeStatus() == JApiChangeStatus.NEW) {
            return;
        }
        String name = type.getFullyQualifiedName();
        add(name, type);
        add(name, type.getSuperclass());
        type.getInterfaces().forEach(each -> add(name + " implements " + each.getFullyQualifiedName(), each));
        type.getFields().forEach(each -> add(name + "#" + each.getName(), each));
        type.getConstructors().forEach(each -> add(name + parameters(each), each));
        type.getMethods().stream()
                .filter(each -> !isNewElementWithDefault(each))
                .forEach(each -> add(name + "#" + each.getName() + parameters(each), each));
    }

    /** Existing uses of an annotation need no such element, although japicmp reports it as a new abstract method. */
    private static boolean isNewElementWithDefault(JApiMethod method) {
        return method.getChangeStatus() == JApiChangeStatus.NEW
                && method.getNewMethod().orElseThrow().getMethodInfo2().getAttribute(AnnotationDefaultAttribute.tag)
                        != null;
    }

    private void add(String name, JApiCompatibility element) {
        element.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .forEach(change -> differences.add("api " + change.getType() + " " + name));
    }

    private static String parameters(JApiBehavior behavior) {
        return behavior.getParameters().stream()
                .map(JApiParameter::getType)
                .map(type -> type.substring(type.lastIndexOf('.') + 1))
                .collect(Collectors.joining(",", "(", ")"));
    }
}
