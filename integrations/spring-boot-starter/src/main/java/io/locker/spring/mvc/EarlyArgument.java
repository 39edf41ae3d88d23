package io.locker.spring.mvc;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.ui.ModelMap;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.method.support.ModelAndViewContainer;

/**
 * The outcome of a resolver that has run ahead of its turn. It is valid unless the steps of binding that it has
 * overtaken set a request attribute or a model attribute that it has looked for.
 */
final class EarlyArgument {
    private final Set<String> attributeNames = ConcurrentHashMap.newKeySet();
    private final Map<String, @Nullable Object> seenAttributes = new HashMap<>();
    private final Set<Object> seenModelNames = new HashSet<>();
    private final ModelMap model = new WatchedModel(seenModelNames);
    private @Nullable Object value;
    private @Nullable Exception failure;

    private final ModelAndViewContainer container = new ModelAndViewContainer() {
        @Override
        public ModelMap getModel() {
            return model;
        }

        @Override
        public ModelMap getDefaultModel() {
            return model;
        }
    };

    /** Runs the resolver, and reports each request attribute that it is about to miss. */
    EarlyArgument(
            BoundParameter bound,
            ServletWebRequest request,
            WebDataBinderFactory binders,
            Consumer<String> whenMissing) {
        var watched = new HttpServletRequestWrapper(request.getRequest()) {
            @Override
            public @Nullable Object getAttribute(String name) {
                attributeNames.add(name);
                if (super.getAttribute(name) == null) {
                    whenMissing.accept(name);
                }
                return super.getAttribute(name);
            }
        };
        try {
            value = Objects.requireNonNull(bound.resolver())
                    .resolveArgument(
                            bound.parameter(),
                            container,
                            new ServletWebRequest(watched, request.getResponse()),
                            binders);
        } catch (Exception e) {
            failure = e;
        }
    }

    /** Notes the attributes that the resolver has looked for, as the early resolvers have left them. */
    void noteAttributes(HttpServletRequest request) {
        attributeNames.forEach(name -> seenAttributes.put(name, request.getAttribute(name)));
    }

    boolean hasValue() {
        return value != null;
    }

    boolean hasFailed() {
        return failure != null;
    }

    /** Returns the argument, or throws what the resolver has thrown. */
    @Nullable
    Object get() throws Exception {
        if (failure != null) {
            throw failure;
        }
        return value;
    }

    boolean isValidFor(ModelAndViewContainer real, NativeWebRequest request) {
        return Collections.disjoint(seenModelNames, real.getModel().keySet())
                && seenAttributes.entrySet().stream()
                        .allMatch(seen -> Objects.equals(
                                seen.getValue(), request.getAttribute(seen.getKey(), RequestAttributes.SCOPE_REQUEST)));
    }

    @Nullable
    Object replay(ModelAndViewContainer real) throws Exception {
        real.addAllAttributes(model);
        real.setRequestHandled(real.isRequestHandled() || container.isRequestHandled());
        return get();
    }

    @SuppressWarnings("serial") // serializable only by inheritance
    private static final class WatchedModel extends ModelMap {
        private final Set<Object> names;

        WatchedModel(Set<Object> names) {
            this.names = names;
        }

        @Override
        public @Nullable Object get(Object name) {
            names.add(name);
            return super.get(name);
        }

        @Override
        public Object getOrDefault(Object name, Object otherwise) {
            names.add(name);
            return super.getOrDefault(name, otherwise);
        }

        @Override
        public boolean containsKey(Object name) {
            names.add(name);
            return super.containsKey(name);
        }
    }
}
