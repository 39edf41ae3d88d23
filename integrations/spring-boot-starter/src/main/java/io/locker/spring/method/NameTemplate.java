package io.locker.spring.method;

import io.locker.api.LockName;
import io.locker.internal.framework.NameComposer;
import io.locker.spring.Locked;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.expression.BeanFactoryResolver;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.expression.Expression;
import org.springframework.expression.ParserContext;
import org.springframework.expression.common.CompositeStringExpression;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.StandardEvaluationContext;

/** The name of a lock with expressions over the arguments of a method. */
final class NameTemplate {
    private static final Logger LOG = System.getLogger(Locked.class.getName());
    private static final Pattern LIKE_A_VARIABLE = Pattern.compile("#(\\p{javaJavaIdentifierStart}\\w*)");

    /** In any other expression, an operator or a method would take the values of all elements for one value. */
    private static final Pattern PATH = Pattern.compile("#\\w++(?:\\??\\.\\w++)++");

    private static final String ADVICE_ON_NULL =
            "Use an argument that is always set, such as a @PathVariable instead of an entity's id, or give a default"
                    + " with the operator ?: in the expression.";

    private final ElementProperties properties = new ElementProperties();
    private final BeanFactory beans;
    private final NameComposer composer;
    private final Expression template;
    private final List<Expression> parts;
    private final Map<String, Integer> positions = new LinkedHashMap<>();
    private final Set<Integer> usedPositions = new TreeSet<>();

    /** Refuses a text that cannot give a name, or that would give the same for all arguments by mistake. */
    NameTemplate(String text, Method method, boolean perElement, BeanFactory beans) {
        this.beans = beans;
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
        composer = new NameComposer(text(), method, perElement, ADVICE_ON_NULL);
        PrintedTypes types = new PrintedTypes(method, positions);
        for (Expression part : parts) {
            if (part instanceof SpelExpression expression) {
                checkReferences(expression.getAST(), true);
                types.of(expression.getAST()).forEach(composer::checkType);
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
    List<LockName> expand(@Nullable Object[] arguments) {
        StandardEvaluationContext context = new StandardEvaluationContext();
        context.setBeanResolver(new BeanFactoryResolver(beans));
        positions.forEach((name, at) -> context.setVariable(name, arguments[at]));
        List<@Nullable Object> values = new ArrayList<>();
        for (Expression part : parts) {
            context.setPropertyAccessors(properties.accessors(composer.perElement()
                    && PATH.matcher(part.getExpressionString()).matches()));
            values.add(part.getValue(context));
        }
        return composer.namesOf(values);
    }
}
