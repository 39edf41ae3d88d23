package io.locker.spring.method;

import io.locker.spring.Locked;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ConstantDescs;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.BridgeMethodResolver;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Refuses a bean that calls one of its {@link Locked} methods on {@code this}, which bypasses the proxy, from code that
 * can run outside of its locked methods. A class without a file, as in a native image, passes. Thread-safe.
 */
public final class ThisCallCheck {
    /** Spring calls such methods on the bean itself, even if they are private or final. */
    private static final Pattern CALLBACK = Pattern.compile(
            "L((jakarta|javax)/.*/(PostConstruct|PreDestroy|Inject|Resource)|org/springframework/.*/Autowired);");

    private final Set<List<Class<?>>> passed = ConcurrentHashMap.newKeySet();

    /** Throws an {@link IllegalStateException} that names both methods. Reads the class files once for each class. */
    public void check(Class<?> beanClass, Class<?> proxyClass) {
        ClassLoader loader = beanClass.getClassLoader();
        if (loader == null || passed.contains(List.of(beanClass, proxyClass))) {
            return;
        }
        Map<String, Method> locked = new HashMap<>();
        ReflectionUtils.doWithMethods(
                beanClass,
                method -> locked.put(ClassFiles.nameOf(method.getDeclaringClass()) + "." + signatureOf(method), method),
                method -> AnnotatedElementUtils.hasAnnotation(method, Locked.class));
        ClassFiles files = new ClassFiles(loader);
        String bean = ClassFiles.nameOf(beanClass);
        ThisCalls calls = new ThisCalls(files, bean, method -> locked.containsKey(keyOf(method)));
        List<MethodModel> entries = Stream.concat(
                        forwardedBy(proxyClass).flatMap(signature -> files.resolve(bean, signature).stream()),
                        calledDirectly(files.hierarchyOf(bean), locked))
                .filter(entry -> !locked.containsKey(keyOf(entry)))
                // Otherwise no Consumer could be locked, because of an andThen that the application never calls.
                .filter(entry -> !ClassFiles.ownerOf(entry).startsWith("java/"))
                .toList();
        for (MethodModel entry : entries) {
            calls.from(entry).ifPresent(found -> {
                throw refusal(Objects.requireNonNull(locked.get(keyOf(found.locked()))), entry, found);
            });
        }
        passed.add(List.of(beanClass, proxyClass));
    }

    private static String keyOf(MethodModel method) {
        return ClassFiles.ownerOf(method) + "." + ClassFiles.signatureOf(method);
    }

    private static String signatureOf(Method method) {
        return method.getName()
                + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                        .descriptorString();
    }

    /** A method that the proxy does not override, such as a final one, runs with the proxy as {@code this}. */
    private static Stream<String> forwardedBy(Class<?> proxyClass) {
        return Stream.of(proxyClass.getDeclaredMethods())
                .map(ThisCallCheck::signatureOf)
                .sorted();
    }

    /** Returns the constructors, the callbacks and the fallbacks. */
    private static Stream<MethodModel> calledDirectly(List<ClassModel> hierarchy, Map<String, Method> locked) {
        Set<String> names = Stream.concat(
                        Stream.of(ConstantDescs.INIT_NAME),
                        locked.values().stream()
                                .flatMap(method -> Stream.ofNullable(
                                        AnnotatedElementUtils.findMergedAnnotation(method, Locked.class)))
                                .map(Locked::fallback))
                .collect(Collectors.toSet());
        return hierarchy.stream()
                .flatMap(type -> type.methods().stream())
                .filter(method -> !method.flags().has(AccessFlag.STATIC))
                .filter(method -> names.contains(method.methodName().stringValue()) || isCallback(method));
    }

    private static boolean isCallback(MethodModel method) {
        return method.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(attribute -> attribute.annotations().stream())
                .anyMatch(annotation -> CALLBACK.matcher(annotation.className()).matches());
    }

    private static IllegalStateException refusal(Method locked, MethodModel entry, ThisCalls.Found found) {
        String file = found.caller()
                .parent()
                .flatMap(type -> type.findAttribute(Attributes.sourceFile()))
                .map(source -> source.sourceFile().stringValue())
                .orElse(ClassFiles.ownerOf(found.caller()));
        return LockedMethod.refusal(
                BridgeMethodResolver.findBridgedMethod(locked),
                "The bean calls it on this, which bypasses Spring's proxy and takes no lock. Move it to another bean,"
                        + " or call it through an injected reference to its own bean. A caller that has the lock by"
                        + " other means must call a method without the annotation. caller="
                        + ClassFiles.ownerOf(entry).replace('/', '.') + "."
                        + entry.methodName().stringValue() + " at=" + file + ":" + found.line(),
                null);
    }
}
