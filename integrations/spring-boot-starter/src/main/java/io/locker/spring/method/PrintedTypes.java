package io.locker.spring.method;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.Elvis;
import org.springframework.expression.spel.ast.OpPlus;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.ast.Ternary;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Finds the declared types of the arguments and properties whose text an expression puts into a name.
 *
 * @param positions the position of each variable among the method's parameters
 */
record PrintedTypes(Method method, Map<String, Integer> positions) {

    /** Leaves out each value whose type is known only at a call. */
    Stream<Class<?>> of(SpelNode node) {
        List<SpelNode> children = IntStream.range(0, node.getChildCount())
                .mapToObj(node::getChild)
                .toList();
        if (node instanceof OpPlus || node instanceof Elvis || node instanceof Ternary) {
            return children.stream().skip(node instanceof Ternary ? 1 : 0).flatMap(this::of);
        }
        List<SpelNode> path = node instanceof CompoundExpression ? children : List.of(node);
        Optional<Class<?>> type = typeOfArgument(path.getFirst());
        for (SpelNode step : path.subList(1, path.size())) {
            type = step instanceof PropertyOrFieldReference property
                    ? type.flatMap(owner -> typeOfProperty(owner, property.getName()))
                    : Optional.empty();
        }
        return type.stream();
    }

    private Optional<Class<?>> typeOfArgument(SpelNode node) {
        return node instanceof VariableReference
                ? Optional.ofNullable(positions.get(node.toStringAST().substring(1)))
                        .map(at -> method.getParameterTypes()[at])
                : Optional.empty();
    }

    private static Optional<Class<?>> typeOfProperty(Class<?> owner, String name) {
        Stream<Class<?>> getters = Stream.of("get" + StringUtils.capitalize(name), name)
                .flatMap(getter -> Stream.ofNullable(ClassUtils.getMethodIfAvailable(owner, getter, new Class<?>[0])))
                .map(Method::getReturnType);
        Stream<Class<?>> fields = Stream.of(owner.getFields())
                .filter(field -> field.getName().equals(name) && !Modifier.isStatic(field.getModifiers()))
                .map(field -> field.getType());
        return Stream.concat(getters, fields).findFirst();
    }
}
