package io.locker.spring.reflect;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.annotation.ReflectiveProcessor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationAttributes;
import org.springframework.util.ReflectionUtils;

/** Declares the reflection that a {@code @Locked} method needs: itself, its fallback, and its arguments' properties. */
public final class LockedReflectiveProcessor implements ReflectiveProcessor {
    /** The annotation refers to this class, so a reference to its type would make a cycle. */
    private static final String LOCKED = "io.locker.spring.Locked";

    @Override
    public void registerReflectionHints(ReflectionHints hints, AnnotatedElement element) {
        AnnotationAttributes locked =
                AnnotatedElementUtils.findMergedAnnotationAttributes(element, LOCKED, false, false);
        if (locked != null && element instanceof Method method) {
            hints.registerMethod(method, ExecutableMode.INVOKE);
            new BindingReflectionHintsRegistrar().registerReflectionHints(hints, method.getGenericParameterTypes());
            Method fallback = ReflectionUtils.findMethod(
                    method.getDeclaringClass(), locked.getString("fallback"), method.getParameterTypes());
            if (fallback != null) {
                hints.registerMethod(fallback, ExecutableMode.INVOKE);
            }
        }
    }
}
