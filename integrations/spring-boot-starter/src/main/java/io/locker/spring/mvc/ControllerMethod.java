package io.locker.spring.mvc;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.util.ReflectionUtils.MethodFilter;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.method.ControllerAdviceBean;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.HandlerMethodArgumentResolverComposite;
import org.springframework.web.method.support.InvocableHandlerMethod;

/** A {@code @ModelAttribute} or {@code @InitBinder} method of a controller or of its advice. */
record ControllerMethod(
        Method method,
        Class<?> type,
        Function<HandlerMethod, Object> bean,
        HandlerMethodArgumentResolverComposite resolvers) {

    /** Returns the methods that apply to a controller, in the order of Spring MVC. */
    static List<ControllerMethod> find(
            ApplicationContext context,
            Class<?> controller,
            MethodFilter kind,
            @Nullable List<HandlerMethodArgumentResolver> resolvers) {
        var composite = new HandlerMethodArgumentResolverComposite().addResolvers(resolvers);
        List<ControllerMethod> found = new ArrayList<>();
        for (ControllerAdviceBean advice : ControllerAdviceBean.findAnnotatedBeans(context)) {
            if (advice.isApplicableToBeanType(controller)) {
                Class<?> type = Objects.requireNonNull(advice.getBeanType());
                MethodIntrospector.selectMethods(type, kind)
                        .forEach(each ->
                                found.add(new ControllerMethod(each, type, any -> advice.resolveBean(), composite)));
            }
        }
        MethodIntrospector.selectMethods(controller, kind)
                .forEach(each -> found.add(new ControllerMethod(each, controller, HandlerMethod::getBean, composite)));
        return found;
    }

    static List<BoundParameter> parametersOf(List<ControllerMethod> methods) {
        return methods.stream()
                .flatMap(each -> BoundParameter.of(each.method, each.type, each.resolvers.getResolvers()).stream())
                .toList();
    }

    InvocableHandlerMethod on(HandlerMethod handler, WebDataBinderFactory binders) {
        var invocable = new InvocableHandlerMethod(bean.apply(handler), method);
        invocable.setHandlerMethodArgumentResolvers(resolvers);
        invocable.setDataBinderFactory(binders);
        return invocable;
    }
}
