package io.locker.spring;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.web.bind.support.DefaultDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.ControllerAdviceBean;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.support.HandlerMethodArgumentResolverComposite;
import org.springframework.web.method.support.InvocableHandlerMethod;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.ServletRequestDataBinderFactory;

/** Resolves the arguments that name a handler's lock, with the resolvers, converters and binders of Spring MVC. */
final class HandlerBinding {
    private final RequestMappingHandlerAdapter adapter;
    private final HandlerMethodArgumentResolverComposite resolvers = new HandlerMethodArgumentResolverComposite();
    private final HandlerMethodArgumentResolverComposite binderResolvers = new HandlerMethodArgumentResolverComposite();
    private final List<Function<HandlerMethod, InvocableHandlerMethod>> initBinders = new ArrayList<>();
    private final List<Method> modelMethods = new ArrayList<>();
    private final boolean modelHasEntity;

    HandlerBinding(RequestMappingHandlerAdapter adapter, ApplicationContext context, Class<?> controller) {
        this.adapter = adapter;
        resolvers.addResolvers(adapter.getArgumentResolvers());
        binderResolvers.addResolvers(adapter.getInitBinderArgumentResolvers());
        for (ControllerAdviceBean advice : ControllerAdviceBean.findAnnotatedBeans(context)) {
            if (advice.isApplicableToBeanType(controller)) {
                addMethodsOf(Objects.requireNonNull(advice.getBeanType()), handler -> advice.resolveBean());
            }
        }
        addMethodsOf(controller, HandlerMethod::getBean);
        modelHasEntity = modelMethods.stream()
                .map(ResolvableType::forMethodReturnType)
                .anyMatch(HandlerSignature::containsEntity);
    }

    private void addMethodsOf(Class<?> type, Function<HandlerMethod, Object> bean) {
        MethodIntrospector.selectMethods(type, RequestMappingHandlerAdapter.INIT_BINDER_METHODS)
                .forEach(method -> initBinders.add(handler -> new InvocableHandlerMethod(bean.apply(handler), method)));
        modelMethods.addAll(
                MethodIntrospector.selectMethods(type, RequestMappingHandlerAdapter.MODEL_ATTRIBUTE_METHODS));
    }

    boolean hasModelMethods() {
        return !modelMethods.isEmpty();
    }

    boolean modelHasEntity() {
        return modelHasEntity;
    }

    /** Returns the handler's arguments at the given positions, and null for the others. */
    @Nullable
    Object[] resolve(HandlerMethod handler, Set<Integer> positions, NativeWebRequest request) throws Exception {
        List<InvocableHandlerMethod> methods =
                initBinders.stream().map(each -> each.apply(handler)).toList();
        for (InvocableHandlerMethod method : methods) {
            method.setHandlerMethodArgumentResolvers(binderResolvers);
            method.setDataBinderFactory(new DefaultDataBinderFactory(adapter.getWebBindingInitializer()));
        }
        var binders = new ServletRequestDataBinderFactory(methods, adapter.getWebBindingInitializer());
        @Nullable Object[] arguments = new Object[handler.getMethodParameters().length];
        for (int at : positions) {
            MethodParameter parameter = handler.getMethodParameters()[at].clone();
            parameter.initParameterNameDiscovery(new DefaultParameterNameDiscoverer());
            arguments[at] = resolvers.resolveArgument(parameter, new ModelAndViewContainer(), request, binders);
        }
        return arguments;
    }
}
