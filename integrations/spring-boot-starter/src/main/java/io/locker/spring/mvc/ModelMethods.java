package io.locker.spring.mvc;

import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.support.DefaultSessionAttributeStore;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.annotation.ModelFactory;
import org.springframework.web.method.annotation.SessionAttributesHandler;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.support.RequestContextUtils;

/**
 * Runs the {@code @ModelAttribute} methods of one request in place of Spring MVC, which has no hook between two of
 * them. Spring skips a method whose name is in the model, and fills the model from the flash attributes. So each name,
 * including the empty one, has a placeholder there until Spring resolves the handler's first argument.
 */
final class ModelMethods {
    private static final Object PLACEHOLDER = new Object();

    private final HandlerMethod handler;
    private final HttpServletRequest request;
    private final @Nullable Map<String, ?> flash;

    /** Keeps Spring MVC from running the methods. */
    ModelMethods(List<ControllerMethod> methods, HandlerMethod handler, HttpServletRequest request) {
        this.handler = handler;
        this.request = request;
        flash = RequestContextUtils.getInputFlashMap(request);
        Map<String, Object> names = new HashMap<>(flash == null ? Map.of() : flash);
        methods.forEach(each -> names.putIfAbsent(annotationOf(each).name(), PLACEHOLDER));
        request.setAttribute(DispatcherServlet.INPUT_FLASH_MAP_ATTRIBUTE, names);
    }

    static ModelAttribute annotationOf(ControllerMethod modelMethod) {
        return Objects.requireNonNull(
                AnnotatedElementUtils.findMergedAnnotation(modelMethod.method(), ModelAttribute.class));
    }

    /** Returns whether a method has only side effects, such as setting the thread's tenant for a resolver. */
    static boolean prepares(ControllerMethod modelMethod) {
        Method method = modelMethod.method();
        return method.getReturnType() == void.class
                && Stream.of(method.getParameterTypes())
                        .noneMatch(type -> Model.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type));
    }

    void restoreFlashAttributes() {
        request.setAttribute(DispatcherServlet.INPUT_FLASH_MAP_ATTRIBUTE, flash);
    }

    void run(
            List<ControllerMethod> methods,
            ModelAndViewContainer model,
            NativeWebRequest web,
            WebDataBinderFactory binders)
            throws Exception {
        restoreFlashAttributes();
        model.getModel().values().removeIf(PLACEHOLDER::equals);
        var noSessionAttributes = new SessionAttributesHandler(Object.class, new DefaultSessionAttributeStore());
        new ModelFactory(methods.stream().map(each -> each.on(handler, binders)).toList(), binders, noSessionAttributes)
                .initModel(web, model, handler);
    }
}
