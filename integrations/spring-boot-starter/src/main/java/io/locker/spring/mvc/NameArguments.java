package io.locker.spring.mvc;

import io.locker.spring.LockTiming;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.support.DefaultDataBinderFactory;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.ServletRequestDataBinderFactory;

/** Resolves the arguments that name a lock ahead of their turn, with the application's resolvers and binders. */
final class NameArguments {
    /** Those that are not resolved again. A converter does run again, because it may load protected data. */
    final List<BoundParameter> replayed;

    private final RequestMappingHandlerAdapter adapter;
    private final List<ControllerMethod> initBinders;
    private final ReplayingResolver replaying;
    private final List<BoundParameter> inName;

    /** Earlier simple values of the application's resolvers. They come first only if the name proves to need them. */
    private final List<BoundParameter> overtaken;

    /** The request attributes that the name's resolvers look for, and that the overtaken ones do not set. */
    private final Set<String> unrelated = ConcurrentHashMap.newKeySet();

    NameArguments(
            RequestMappingHandlerAdapter adapter,
            List<BoundParameter> parameters,
            List<ControllerMethod> initBinders,
            HandlerSignature signature,
            ReplayingResolver replaying) {
        this.adapter = adapter;
        this.initBinders = initBinders;
        this.replaying = replaying;
        inName = signature.method().nameParameters().stream()
                .map(parameters::get)
                .toList();
        boolean bindersResolve = ControllerMethod.parametersOf(initBinders).stream()
                .anyMatch(each -> each.hasCustomResolver()
                        && !WebDataBinder.class.isAssignableFrom(
                                each.parameter().getParameterType()));
        replayed = inName.stream()
                .filter(each -> each.hasCustomResolver() || (bindersResolve && each.isSimple()))
                .toList();
        int lastCustom = inName.stream()
                .filter(BoundParameter::hasCustomResolver)
                .mapToInt(BoundParameter::position)
                .max()
                .orElse(0);
        overtaken = parameters.stream()
                .limit(signature.timing() == LockTiming.AUTO ? lastCustom : 0)
                .filter(each -> each.hasCustomResolver() && each.isSimple() && !inName.contains(each))
                .toList();
    }

    Stream<BoundParameter> mayBeReplayed() {
        return Stream.concat(overtaken.stream(), replayed.stream());
    }

    boolean overtakesResolvers() {
        return !overtaken.isEmpty();
    }

    boolean dependsOnBinding() {
        return mayBeReplayed().anyMatch(replaying::dependsOnBinding);
    }

    /**
     * Returns the arguments that the name needs, and null for the others.
     *
     * @param outcomes receives the outcome of each resolver that must not run again, even if this method throws
     */
    @Nullable
    Object[] resolve(
            HandlerMethod handler, ServletWebRequest web, BodyAccess body, Map<MethodParameter, EarlyArgument> outcomes)
            throws Exception {
        var plain = new DefaultDataBinderFactory(adapter.getWebBindingInitializer());
        WebDataBinderFactory binders = new ServletRequestDataBinderFactory(
                initBinders.stream().map(each -> each.on(handler, plain)).toList(), adapter.getWebBindingInitializer());
        HttpServletRequest request = web.getRequest();
        @Nullable Object[] arguments = new Object[handler.getMethodParameters().length];
        for (BoundParameter each : inName) {
            EarlyArgument argument;
            if (replayed.contains(each)) {
                argument = resolveOnce(each, web, binders, outcomes);
                outcomes.put(each.parameter(), argument);
            } else {
                var view = new ServletWebRequest(body.viewFor(each, request), web.getResponse());
                argument = new EarlyArgument(each, view, binders, missing -> {});
            }
            outcomes.values().forEach(outcome -> outcome.noteAttributes(request));
            for (EarlyArgument outcome : outcomes.values()) {
                outcome.get();
            }
            arguments[each.position()] = argument.get();
        }
        return arguments;
    }

    /** Lets the overtaken resolvers catch up if this one misses a request attribute, or has no result without them. */
    private EarlyArgument resolveOnce(
            BoundParameter name,
            ServletWebRequest web,
            WebDataBinderFactory binders,
            Map<MethodParameter, EarlyArgument> outcomes) {
        Consumer<String> whenMissing = attribute -> {
            if (!unrelated.contains(attribute)
                    && catchUp(name, web, binders, outcomes)
                    && web.getRequest().getAttribute(attribute) == null) {
                unrelated.add(attribute);
            }
        };
        var argument = new EarlyArgument(name, web, binders, whenMissing);
        return !argument.hasValue() && catchUp(name, web, binders, outcomes)
                ? new EarlyArgument(name, web, binders, missing -> {})
                : argument;
    }

    /** Returns whether it has run a resolver, and none has failed. */
    private boolean catchUp(
            BoundParameter name,
            ServletWebRequest web,
            WebDataBinderFactory binders,
            Map<MethodParameter, EarlyArgument> outcomes) {
        int before = outcomes.size();
        for (BoundParameter each : overtaken) {
            if (each.position() < name.position()
                    && outcomes.computeIfAbsent(
                                    each.parameter(), first -> new EarlyArgument(each, web, binders, missing -> {}))
                            .hasFailed()) {
                return false;
            }
        }
        return outcomes.size() > before;
    }
}
