package io.locker.spring.method;

import io.locker.api.LockName;
import io.locker.internal.framework.NamePart;
import io.locker.spring.Locked;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.expression.BeanFactoryResolver;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.ResolvableType;
import org.springframework.expression.Expression;
import org.springframework.expression.ParserContext;
import org.springframework.expression.common.CompositeStringExpression;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.StandardEvaluationContext;
import org.springframework.util.ObjectUtils;

/** The name of a lock with expressions over the arguments of a method. */
final class NameTemplate {
    private static final Logger LOG = System.getLogger(Locked.class.getName());
    private static final Pattern LIKE_A_VARIABLE = Pattern.compile("#(\\p{javaJavaIdentifierStart}\\w*)");

    private final BeanFactory beans;
    private final Method method;
    private final Expression template;
    private final List<Expression> parts;
    private final Map<String, Integer> positions = new LinkedHashMap<>();
    private final Set<Integer> usedPositions = new TreeSet<>();

    /** Refuses a text that cannot give a name, or that would give the same for all arguments by mistake. */
    NameTemplate(String text, Method method, BeanFactory beans) {
        this.beans = beans;
        this.method = method;
        if (text.isBlank()) {
            throw new IllegalArgumentException("The lock name must not be blank.");
        }
        String[] names = new DefaultParameterNameDiscoverer().getParameterNames(method);
        for (int at = 0; at < method.getParameterCount(); at++) {
            positions.putIfAbsent("p" + at, at);
            positions.putIfAbsent("a" + at, at);
            // Kotlin does not name the last parameter of a suspending function.
            if (names != null && at < names.length) {
                positions.put(names[at], at);
            }
        }
        template = new SpelExpressionParser().parseExpression(text, ParserContext.TEMPLATE_EXPRESSION);
        parts = template instanceof CompositeStringExpression many ? List.of(many.getExpressions()) : List.of(template);
        for (Expression part : parts) {
            if (part instanceof SpelExpression expression) {
                checkReferences(expression.getAST(), true);
            } else {
                checkLiteral(part.getExpressionString());
            }
        }
    }

    private void checkLiteral(String literal) {
        for (String name : positions.keySet()) {
            if (Pattern.compile("[#{]" + Pattern.quote(name) + "\\b")
                    .matcher(literal)
                    .find()) {
                throw new IllegalArgumentException(
                        "An argument in the lock name must be inside an expression. write=#{#" + name + "}");
            }
        }
        Matcher variable = LIKE_A_VARIABLE.matcher(literal);
        if (variable.find()) {
            LOG.log(
                    Level.WARNING,
                    "@Locked reads a # outside of braces as plain text, so all arguments share one lock. name="
                            + template.getExpressionString() + " write=#{#" + variable.group(1) + "} arguments="
                            + positions.keySet());
        }
    }

    private void checkReferences(SpelNode node, boolean leftmost) {
        String text = node.toStringAST();
        if (node instanceof org.springframework.expression.spel.ast.BeanReference
                && !beans.containsBean(text.replaceAll("[@']", ""))) {
            throw new IllegalArgumentException("The name refers to a bean that does not exist. found=" + text);
        }
        boolean unknownVariable =
                node instanceof VariableReference && !text.equals("#this") && !positions.containsKey(text.substring(1));
        if (unknownVariable || (leftmost && node instanceof PropertyOrFieldReference)) {
            throw new IllegalArgumentException(
                    "The lock name refers to an unknown argument; write #{#argument}, and compile with -parameters."
                            + " found=" + text
                            + " arguments=" + positions.keySet());
        }
        if (node instanceof VariableReference && positions.containsKey(text.substring(1))) {
            usedPositions.add(positions.get(text.substring(1)));
        }
        for (int at = 0; at < node.getChildCount(); at++) {
            checkReferences(node.getChild(at), leftmost && at == 0);
        }
    }

    /** Returns the positions of the arguments that the expressions refer to. */
    Set<Integer> usedPositions() {
        return usedPositions;
    }

    String text() {
        return template.getExpressionString();
    }

    /** Returns the names for one call: exactly one, unless iterables and arrays yield a name for each element. */
    List<LockName> expand(@Nullable Object[] arguments, boolean perElement) {
        StandardEvaluationContext context = new StandardEvaluationContext();
        context.setBeanResolver(new BeanFactoryResolver(beans));
        positions.forEach((name, at) -> context.setVariable(name, arguments[at]));
        Stream<String> names = Stream.of("");
        for (Expression part : parts) {
            Object value = part.getValue(context);
            List<String> texts = perElement ? textsOfElements(value) : List.of(textOf(value));
            names = names.flatMap(prefix -> texts.stream().map(prefix::concat));
        }
        return names.map(LockName::encode).toList();
    }

    private List<String> textsOfElements(@Nullable Object value) {
        Object elements = ObjectUtils.isArray(value) ? Arrays.asList(ObjectUtils.toObjectArray(value)) : value;
        return elements instanceof Iterable<?> many && !isSingleValue(many)
                ? StreamSupport.stream(many.spliterator(), false)
                        .map(this::textOf)
                        .toList()
                : List.of(textOf(value));
    }

    /** A type that iterates over its own kind, such as {@code Path} or a JSON node, names one thing. */
    private static boolean isSingleValue(Iterable<?> value) {
        Class<?> element = ResolvableType.forClass(Iterable.class, value.getClass())
                .getGeneric()
                .toClass();
        return Iterable.class.isAssignableFrom(element) && element.isInstance(value);
    }

    private String textOf(@Nullable Object value) {
        if (value == null) {
            throw new IllegalArgumentException(
                    "A part of the lock's name is null. Use an argument that is always set, such as a @PathVariable"
                            + " instead of an entity's id, or give a default with the operator ?: in the expression."
                            + " template=" + template.getExpressionString());
        }
        return NamePart.textOf(value, text(), method);
    }
}
