package io.locker.spring.mvc;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedWildcardType;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.web.method.HandlerMethod;

/**
 * Lists the types of all annotations in a declaration: inherited, repeated and meta-annotations, and those on members,
 * parameters and type arguments.
 */
final class DeclaredAnnotations {
    private DeclaredAnnotations() {}

    static Set<Class<?>> of(HandlerMethod handler) {
        Method method = handler.getMethod();
        return collect(hierarchy(handler.getBeanType())
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(each -> each.getName().equals(method.getName())
                        && each.getParameterCount() == method.getParameterCount()));
    }

    static Set<Class<?>> of(Set<Class<?>> types) {
        return collect(types.stream().flatMap(DeclaredAnnotations::hierarchy));
    }

    static Stream<Class<?>> hierarchy(Class<?> type) {
        Stream<Class<?>> parents =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), parents.flatMap(DeclaredAnnotations::hierarchy));
    }

    private static Set<Class<?>> collect(Stream<? extends AnnotatedElement> elements) {
        Set<Class<?>> found = new HashSet<>();
        elements.forEach(element -> visit(found, element));
        return found;
    }

    private static void visit(Set<Class<?>> found, AnnotatedElement... elements) {
        for (AnnotatedElement element : elements) {
            for (Annotation annotation : element.getDeclaredAnnotations()) {
                add(found, annotation.annotationType());
            }
            visitParts(found, element);
        }
    }

    private static void add(Set<Class<?>> found, Class<?> annotation) {
        if (found.add(annotation)) {
            visit(found, annotation);
            for (Method attribute : annotation.getDeclaredMethods()) {
                Class<?> repeated = attribute.getReturnType().getComponentType();
                if (repeated != null && repeated.isAnnotation()) {
                    add(found, repeated);
                }
            }
        }
    }

    private static void visitParts(Set<Class<?>> found, AnnotatedElement element) {
        if (element instanceof Class<?> type) {
            visit(found, type.getDeclaredFields());
            visit(found, type.getDeclaredConstructors());
            visit(found, type.getDeclaredMethods());
        } else if (element instanceof Field field) {
            visit(found, field.getAnnotatedType());
        } else if (element instanceof Executable executable) {
            visit(found, executable.getAnnotatedReturnType());
            visit(found, executable.getParameters());
        } else if (element instanceof Parameter parameter) {
            visit(found, parameter.getAnnotatedType());
        } else if (element instanceof AnnotatedParameterizedType generic) {
            visit(found, generic.getAnnotatedActualTypeArguments());
        } else if (element instanceof AnnotatedArrayType array) {
            visit(found, array.getAnnotatedGenericComponentType());
        } else if (element instanceof AnnotatedWildcardType wildcard) {
            visit(found, wildcard.getAnnotatedUpperBounds());
        }
    }
}
