package io.locker.spring.jobs;

import io.locker.api.LockName;
import io.locker.internal.framework.LockedRules;
import io.locker.internal.framework.NamePart;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.expression.BeanFactoryResolver;
import org.springframework.expression.Expression;
import org.springframework.expression.ParserContext;
import org.springframework.expression.common.CompositeStringExpression;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.MethodReference;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.StandardEvaluationContext;

/** The name of a job, with expressions over the properties of its bean. */
final class JobName {
    private final String text;
    private final Method method;
    private final BeanFactory beans;
    private final List<Expression> parts;

    JobName(String text, Method method, BeanFactory beans) {
        this.method = method;
        this.text = text;
        this.beans = beans;
        Expression template = new SpelExpressionParser().parseExpression(text, ParserContext.TEMPLATE_EXPRESSION);
        parts = template instanceof CompositeStringExpression many ? List.of(many.getExpressions()) : List.of(template);
        for (Expression part : parts) {
            LockedRules.require(
                    !(part instanceof SpelExpression expression) || readsProperty(expression.getAST()),
                    "An expression in the name of a job must read a property of the bean, as in report/#{tenant}.");
        }
    }

    private static boolean readsProperty(SpelNode node) {
        return node instanceof PropertyOrFieldReference
                || node instanceof MethodReference
                || IntStream.range(0, node.getChildCount())
                        .mapToObj(node::getChild)
                        .anyMatch(JobName::readsProperty);
    }

    LockName of(@Nullable Object bean) {
        StandardEvaluationContext context = new StandardEvaluationContext(bean);
        context.setBeanResolver(new BeanFactoryResolver(beans));
        return LockName.encode(
                parts.stream().map(part -> textOf(part.getValue(context))).collect(Collectors.joining()));
    }

    private String textOf(@Nullable Object value) {
        if (value == null) {
            throw new IllegalArgumentException(
                    "A part of the job's name is null; use a property that is always set. template=" + text);
        }
        return NamePart.textOf(value, text, method);
    }
}
