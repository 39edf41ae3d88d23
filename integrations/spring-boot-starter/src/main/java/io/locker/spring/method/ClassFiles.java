package io.locker.spring.method;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The class files of one class loader, by their internal names. It loads no class. A generated class has no file, and
 * neither has any class of a native image. Not thread-safe.
 */
final class ClassFiles {
    private final ClassLoader loader;
    private final Map<String, Optional<ClassModel>> files = new HashMap<>();

    ClassFiles(ClassLoader loader) {
        this.loader = loader;
    }

    static String nameOf(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    static String ownerOf(MethodModel method) {
        return method.parent().orElseThrow().thisClass().asInternalName();
    }

    /** Returns a method's name, followed by its descriptor. */
    static String signatureOf(MethodModel method) {
        return method.methodName().stringValue() + method.methodType().stringValue();
    }

    Optional<ClassModel> find(String name) {
        return files.computeIfAbsent(name, this::read);
    }

    private Optional<ClassModel> read(String name) {
        try (InputStream file = loader.getResourceAsStream(name + ".class")) {
            return file == null ? Optional.empty() : Optional.of(ClassFile.of().parse(file.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException("A class file cannot be read. class=" + name, e);
        }
    }

    /** Returns a type, its superclasses from the nearest on, and then all their interfaces. */
    List<ClassModel> hierarchyOf(String name) {
        List<ClassModel> classes = Stream.iterate(
                        find(name),
                        Optional::isPresent,
                        type -> type.flatMap(ClassModel::superclass)
                                .map(ClassEntry::asInternalName)
                                .flatMap(this::find))
                .flatMap(Optional::stream)
                .toList();
        return Stream.concat(classes.stream(), classes.stream().flatMap(this::interfacesOf))
                .distinct()
                .toList();
    }

    private Stream<ClassModel> interfacesOf(ClassModel type) {
        return type.interfaces().stream()
                .flatMap(entry -> find(entry.asInternalName()).stream())
                .flatMap(direct -> Stream.concat(Stream.of(direct), interfacesOf(direct)));
    }

    /** Returns the method that a type declares or inherits under a signature. */
    Optional<MethodModel> resolve(String type, String signature) {
        return hierarchyOf(type).stream()
                .flatMap(owner -> owner.methods().stream())
                .filter(method -> signatureOf(method).equals(signature))
                .reduce((first, later) -> overridesInInterface(later, first) ? later : first);
    }

    /** The order of a hierarchy says nothing about which of two interfaces extends the other. */
    private boolean overridesInInterface(MethodModel method, MethodModel other) {
        ClassModel otherOwner = other.parent().orElseThrow();
        return otherOwner.flags().has(AccessFlag.INTERFACE)
                && interfacesOf(method.parent().orElseThrow()).anyMatch(otherOwner::equals);
    }
}
