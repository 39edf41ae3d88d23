package io.locker.spring.method;

import io.locker.internal.framework.Elements;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.expression.AccessException;
import org.springframework.expression.EvaluationContext;
import org.springframework.expression.PropertyAccessor;
import org.springframework.expression.TypedValue;
import org.springframework.expression.spel.support.ReflectivePropertyAccessor;

/** Reads a property that a collection lacks from each of its elements, so that {@code #lines.sku} gives each sku. */
final class ElementProperties implements PropertyAccessor {
    private final PropertyAccessor getters = new ReflectivePropertyAccessor();

    /** Returns the accessors for an expression. A collection's own property has precedence over its elements'. */
    List<PropertyAccessor> accessors(boolean readsElements) {
        return readsElements ? List.of(getters, this) : List.of(getters);
    }

    @Override
    public Class<?> @Nullable [] getSpecificTargetClasses() {
        return null;
    }

    @Override
    public boolean canRead(EvaluationContext context, @Nullable Object target, String name) {
        return target != null && Elements.typeIn(target.getClass()).isPresent();
    }

    @Override
    public TypedValue read(EvaluationContext context, @Nullable Object target, String name) throws AccessException {
        if (target == null || !canRead(context, target, name)) {
            throw new AccessException("The value has no elements."); // SpEL tries the previous call's accessor first
        }
        return new TypedValue(Elements.map(
                target, element -> getters.read(context, element, name).getValue()));
    }

    @Override
    public boolean canWrite(EvaluationContext context, @Nullable Object target, String name) {
        return false;
    }

    @Override
    public void write(EvaluationContext context, @Nullable Object target, String name, @Nullable Object value)
            throws AccessException {
        throw new AccessException("The name of a lock changes no argument.");
    }
}
