package io.locker.internal.framework;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

/** The limits of a framework that intercepts calls with a generated subclass. */
public final class Interception {
    /** The reason and the remedy for a method that {@linkplain #isHiddenFrom is hidden}. */
    public static final String HIDDEN = "A proxy cannot intercept a package-private method from another package or"
            + " class loader; make the method protected or public.";

    private Interception() {}

    /**
     * Returns whether an inherited method is package-private, and a class in the subclass's place cannot override it.
     */
    public static boolean isHiddenFrom(Class<?> subclass, Method method) {
        Class<?> owner = method.getDeclaringClass();
        return !isOpenToAllSubclasses(method)
                && !sharesPackage(subclass, owner)
                && Stream.<Class<?>>iterate(subclass, Objects::nonNull, Class::getSuperclass)
                        .filter(type -> owner.isAssignableFrom(type) && sharesPackage(type, owner))
                        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                        .noneMatch(other -> isOpenToAllSubclasses(other)
                                && other.getName().equals(method.getName())
                                && Arrays.equals(other.getParameterTypes(), method.getParameterTypes()));
    }

    private static boolean isOpenToAllSubclasses(Method method) {
        return (method.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
    }

    private static boolean sharesPackage(Class<?> one, Class<?> other) {
        return one.getPackageName().equals(other.getPackageName())
                && Objects.equals(one.getClassLoader(), other.getClassLoader());
    }
}
