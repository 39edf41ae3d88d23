package io.locker.spring.listener;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;

/**
 * Defines an interface with one method, which is a bean's method with only some of its parameters. It keeps all that
 * Spring reads: the names, the generic types, and the annotations of the parameters, the method and the class.
 */
record InterfaceWriter(Class<?> beanClass, Method original, List<MethodParameter> parameters) {
    private static final AtomicInteger NUMBER = new AtomicInteger();

    /** Defines the interface in the bean's package, whose types it may have to name, and returns its method. */
    Method define() {
        ClassWriter type = new ClassWriter(0);
        String name = beanClass.getName().replace('.', '/') + "$Listener$" + NUMBER.incrementAndGet();
        type.visit(Opcodes.V17, Opcodes.ACC_INTERFACE | Opcodes.ACC_ABSTRACT, name, null, "java/lang/Object", null);
        for (Annotation annotation : original.getDeclaringClass().getAnnotations()) {
            if (!annotation.annotationType().getName().startsWith("kotlin.")) {
                copy(annotation, descriptor -> type.visitAnnotation(descriptor, true));
            }
        }
        MethodVisitor method = type.visitMethod(
                Opcodes.ACC_PUBLIC | Opcodes.ACC_ABSTRACT,
                original.getName(),
                describeMethod(InterfaceWriter::erasure),
                describeMethod(InterfaceWriter::signature),
                new String[] {"java/lang/Throwable"});
        writeParameters(method);
        for (Annotation annotation : original.getAnnotations()) {
            copy(annotation, descriptor -> method.visitAnnotation(descriptor, true));
        }
        try {
            return MethodHandles.privateLookupIn(beanClass, MethodHandles.lookup())
                    .defineClass(type.toByteArray())
                    .getMethods()[0];
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(
                    "A listener with a Hold or FencingToken parameter must be in an open package; open it, or use the"
                            + " CurrentHolds bean. method=" + ClassUtils.getQualifiedMethodName(original),
                    e);
        }
    }

    private void writeParameters(MethodVisitor method) {
        String[] names = new DefaultParameterNameDiscoverer().getParameterNames(original);
        for (int at = 0; at < parameters.size(); at++) {
            int index = at;
            MethodParameter parameter = parameters.get(at);
            if (names != null) {
                method.visitParameter(names[parameter.getParameterIndex()], 0);
            }
            Annotation[] annotations = parameter.getParameterAnnotations();
            for (Annotation annotation : annotations) {
                copy(annotation, descriptor -> method.visitParameterAnnotation(index, descriptor, true));
            }
            // Kotlin and JSpecify mark an optional header in its type. A payload must not gain its first annotation.
            if (annotations.length > 0
                    && parameter.isOptional()
                    && Stream.of(annotations)
                            .noneMatch(each ->
                                    each.annotationType().getSimpleName().equals("Nullable"))) {
                method.visitParameterAnnotation(at, "Lorg/springframework/lang/Nullable;", true)
                        .visitEnd();
            }
        }
    }

    private String describeMethod(Function<Type, String> notation) {
        Function<Type, String> resolved = type -> notation.apply(GenericTypeResolver.resolveType(type, beanClass));
        return parameters.stream()
                        .map(MethodParameter::getGenericParameterType)
                        .map(resolved)
                        .collect(Collectors.joining("", "(", ")"))
                + resolved.apply(original.getGenericReturnType());
    }

    private static String erasure(Type type) {
        return ResolvableType.forType(type).toClass().descriptorString();
    }

    private static String signature(Type type) {
        if (type instanceof ParameterizedType generic && generic.getActualTypeArguments().length > 0) {
            return Stream.of(generic.getActualTypeArguments())
                    .map(InterfaceWriter::signature)
                    .collect(Collectors.joining("", erasure(type).replace(';', '<'), ">;"));
        }
        if (type instanceof WildcardType wildcard) {
            Type[] lower = wildcard.getLowerBounds();
            return lower.length > 0 ? "-" + signature(lower[0]) : "+" + signature(wildcard.getUpperBounds()[0]);
        }
        return type instanceof GenericArrayType array
                ? "[" + signature(array.getGenericComponentType())
                : erasure(type);
    }

    private static void copy(Annotation annotation, Function<String, AnnotationVisitor> begin) {
        AnnotationVisitor out = begin.apply(annotation.annotationType().descriptorString());
        for (Method attribute : annotation.annotationType().getDeclaredMethods()) {
            Object value = attribute.isSynthetic() ? null : AnnotationUtils.getValue(annotation, attribute.getName());
            if (value != null) {
                write(out, attribute.getName(), value);
            }
        }
        out.visitEnd();
    }

    private static void write(AnnotationVisitor out, @Nullable String name, Object value) {
        switch (value) {
            case Object[] elements -> {
                AnnotationVisitor array = out.visitArray(name);
                Stream.of(elements).forEach(element -> write(array, null, element));
                array.visitEnd();
            }
            case Annotation nested -> copy(nested, descriptor -> out.visitAnnotation(name, descriptor));
            case Enum<?> constant ->
                out.visitEnum(name, constant.getDeclaringClass().descriptorString(), constant.name());
            case Class<?> type -> out.visit(name, org.springframework.asm.Type.getType(type));
            default -> out.visit(name, value);
        }
    }
}
