package io.locker.spring.mvc;

import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.ui.Model;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.support.DefaultDataBinderFactory;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.method.ControllerAdviceBean;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.support.HandlerMethodArgumentResolverComposite;
import org.springframework.web.method.support.InvocableHandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.ServletRequestDataBinderFactory;

/**
 * How Spring MVC binds one locked handler. Decides whether the lock must precede that, and resolves the arguments that
 * name the lock with the application's resolvers, converters and binders.
 */
final class HandlerBinding {
    private final RequestMappingHandlerAdapter adapter;
    private final ReplayingResolver replaying;
    private final HandlerMethodArgumentResolverComposite binderResolvers = new HandlerMethodArgumentResolverComposite();
    private final List<Function<HandlerMethod, InvocableHandlerMethod>> initBinders = new ArrayList<>();
    private final List<BoundParameter> binderParameters = new ArrayList<>();
    private final List<Method> modelMethods = new ArrayList<>();
    private final List<BoundParameter> modelParameters = new ArrayList<>();
    private final BodyAccess body;
    private final boolean modelHasEntity;
    private final boolean needsEarlyLock;

    /** The parameters that are resolved before the lock. */
    private final List<BoundParameter> early;

    /** Those of them that are not resolved again. A converter does run again, because it may load protected data. */
    private final List<BoundParameter> replayed;

    HandlerBinding(
            RequestMappingHandlerAdapter adapter,
            ApplicationContext context,
            HandlerMethod handler,
            Set<Integer> namePositions,
            ReplayingResolver replaying) {
        this.adapter = adapter;
        this.replaying = replaying;
        binderResolvers.addResolvers(adapter.getInitBinderArgumentResolvers());
        for (ControllerAdviceBean advice : ControllerAdviceBean.findAnnotatedBeans(context)) {
            if (advice.isApplicableToBeanType(handler.getBeanType())) {
                addMethodsOf(Objects.requireNonNull(advice.getBeanType()), any -> advice.resolveBean());
            }
        }
        addMethodsOf(handler.getBeanType(), HandlerMethod::getBean);
        modelHasEntity = modelMethods.stream()
                .map(ResolvableType::forMethodReturnType)
                .anyMatch(HandlerSignature::containsEntity);
        List<BoundParameter> parameters = BoundParameter.of(handler, adapter.getArgumentResolvers());
        body = new BodyAccess(
                handler, parameters, modelParameters, modelMethods.stream().allMatch(HandlerBinding::allowsBinding));
        early = neededForName(parameters, namePositions);
        boolean bindersResolve = binderParameters.stream()
                .anyMatch(each -> each.hasCustomResolver()
                        && !WebDataBinder.class.isAssignableFrom(
                                each.parameter().getParameterType()));
        replayed = early.stream()
                .filter(each -> each.hasCustomResolver() || (bindersResolve && each.isSimple()))
                .toList();
        boolean canLoad = !modelMethods.isEmpty()
                || parameters.stream()
                        .anyMatch(each -> !replayed.contains(each) && each.canLoad(adapter, !initBinders.isEmpty()))
                || new BindingCallbacks(adapter, context, handler).mayRun(parameters, !initBinders.isEmpty());
        needsEarlyLock = canLoad
                && (replayed.isEmpty() || modelMethods.stream().noneMatch(HandlerBinding::hasOnlySideEffects))
                && replayed.stream().allMatch(each -> replaying.takeOver(each, adapter));
    }

    /** The application's resolvers of simple values keep their order, because one may check what the next one uses. */
    private static List<BoundParameter> neededForName(List<BoundParameter> parameters, Set<Integer> namePositions) {
        int lastCustom = namePositions.stream()
                .filter(at -> parameters.get(at).hasCustomResolver())
                .reduce(-1, Math::max);
        return parameters.stream()
                .filter(each -> namePositions.contains(each.position())
                        || (each.position() < lastCustom && each.hasCustomResolver() && each.isSimple()))
                .toList();
    }

    /** Such a method may prepare what a resolver needs, such as the thread's tenant, so none may overtake it. */
    private static boolean hasOnlySideEffects(Method modelMethod) {
        return modelMethod.getReturnType() == void.class
                && Stream.of(modelMethod.getParameterTypes())
                        .noneMatch(type -> Model.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type));
    }

    private static boolean allowsBinding(Method modelMethod) {
        ModelAttribute annotation = AnnotatedElementUtils.findMergedAnnotation(modelMethod, ModelAttribute.class);
        return annotation == null || annotation.binding();
    }

    private void addMethodsOf(Class<?> type, Function<HandlerMethod, Object> bean) {
        for (Method method : MethodIntrospector.selectMethods(type, RequestMappingHandlerAdapter.INIT_BINDER_METHODS)) {
            initBinders.add(handler -> new InvocableHandlerMethod(bean.apply(handler), method));
            binderParameters.addAll(BoundParameter.of(method, type, adapter.getInitBinderArgumentResolvers()));
        }
        for (Method method :
                MethodIntrospector.selectMethods(type, RequestMappingHandlerAdapter.MODEL_ATTRIBUTE_METHODS)) {
            modelMethods.add(method);
            modelParameters.addAll(BoundParameter.of(method, type, adapter.getArgumentResolvers()));
        }
    }

    /** Returns whether binding can load data, and the name of the lock can be known before. */
    boolean locksEarly() {
        return needsEarlyLock && replayed.stream().noneMatch(replaying::dependsOnBinding);
    }

    boolean modelHasEntity() {
        return modelHasEntity;
    }

    BodyAccess body() {
        return body;
    }

    /**
     * Returns the arguments that the name needs, and null for the others.
     *
     * @param outcomes receives the outcome of each resolver that must not run again, even if this method throws
     */
    @Nullable
    Object[] resolve(HandlerMethod handler, ServletWebRequest request, Map<MethodParameter, EarlyArgument> outcomes)
            throws Exception {
        WebDataBinderFactory binders = binders(handler);
        @Nullable Object[] arguments = new Object[handler.getMethodParameters().length];
        for (BoundParameter each : early) {
            HttpServletRequest view =
                    replayed.contains(each) ? request.getRequest() : body.viewFor(each, request.getRequest());
            var argument = new EarlyArgument(each, new ServletWebRequest(view, request.getResponse()), binders);
            if (replayed.contains(each)) {
                outcomes.put(each.parameter(), argument);
            }
            outcomes.values().forEach(outcome -> outcome.noteAttributes(request.getRequest()));
            arguments[each.position()] = argument.get();
        }
        return arguments;
    }

    private WebDataBinderFactory binders(HandlerMethod handler) {
        List<InvocableHandlerMethod> methods =
                initBinders.stream().map(each -> each.apply(handler)).toList();
        for (InvocableHandlerMethod method : methods) {
            method.setHandlerMethodArgumentResolvers(binderResolvers);
            method.setDataBinderFactory(new DefaultDataBinderFactory(adapter.getWebBindingInitializer()));
        }
        return new ServletRequestDataBinderFactory(methods, adapter.getWebBindingInitializer());
    }
}
