package io.locker.spring.reflect;

import java.lang.reflect.Field;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** A private field of a library that Locker reads or overwrites. Any version may remove it, or stop using it. */
public final class PrivateField {
    private final String name;
    private final @Nullable Field field;

    /** Looks for the field, which need not exist. */
    public PrivateField(Class<?> owner, String name) {
        this.name = owner.getSimpleName() + "." + name;
        Field found = ReflectionUtils.findField(owner, name);
        field = found != null && found.trySetAccessible() ? found : null;
    }

    /** Returns the field's value, or null if the field does not exist. */
    public @Nullable Object get(Object owner) {
        return field == null ? null : ReflectionUtils.getField(field, owner);
    }

    /** Returns whether the field exists, and contains the object that its owner's getter has returned. */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    public boolean holds(Object owner, Object value) {
        return get(owner) == value;
    }

    /** Overwrites a field that is known to exist. */
    public void set(Object owner, Object value) {
        ReflectionUtils.setField(Objects.requireNonNull(field), owner, value);
    }

    @Override
    public String toString() {
        return name;
    }
}
