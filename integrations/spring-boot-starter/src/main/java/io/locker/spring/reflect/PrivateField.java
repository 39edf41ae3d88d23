package io.locker.spring.reflect;

import java.lang.reflect.Field;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** A private field of Spring that Locker overwrites. Any version of Spring may remove it, or stop using it. */
public final class PrivateField {
    private final String name;
    private final @Nullable Field field;

    /** Looks for the field, which need not exist. */
    public PrivateField(Class<?> owner, String name) {
        this.name = owner.getSimpleName() + "." + name;
        Field found = ReflectionUtils.findField(owner, name);
        field = found != null && found.trySetAccessible() ? found : null;
    }

    /** Returns whether the field exists, and contains the object that its owner's getter has returned. */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    public boolean holds(Object owner, Object value) {
        return field != null && ReflectionUtils.getField(field, owner) == value;
    }

    /** Overwrites a field for which {@link #holds} has returned true. */
    public void set(Object owner, Object value) {
        ReflectionUtils.setField(Objects.requireNonNull(field), owner, value);
    }

    @Override
    public String toString() {
        return name;
    }
}
