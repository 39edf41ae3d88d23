package io.locker.spring.mvc;

import io.locker.spring.mvc.BoundParameter.BodyUse;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpEntity;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.bind.annotation.ValueConstants;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.multipart.MultipartRequest;

/**
 * Receives the body of a request ahead of an early lock, so that a slow client does not hold that lock. It does so only
 * in the way in which binding is going to, and leaves a form alone if that way is unknown.
 */
final class BodyAccess {
    private static final Pattern FORM =
            Pattern.compile("(?is).*(application/x-www-form-urlencoded|multipart/form-data).*");

    private final List<BoundParameter> handler;
    private final List<BoundParameter> model;
    private final BodyUse firstUse;
    private final boolean readByConverter;
    private final boolean mayBeReadByResolver;

    /**
     * Analyzes a handler.
     *
     * @param method the handler
     * @param handler the parameters of the handler
     * @param model the parameters of its {@code @ModelAttribute} methods, which run first and in no fixed order
     * @param bindsAllForms whether none of those methods turns off the binding of its attribute
     */
    BodyAccess(HandlerMethod method, List<BoundParameter> handler, List<BoundParameter> model, boolean bindsAllForms) {
        this.handler = handler;
        this.model = model;
        List<BoundParameter> all =
                Stream.concat(model.stream(), handler.stream()).toList();
        // The handler itself gets its hands on the request only after binding.
        Stream<BoundParameter> steps =
                Stream.concat(model.stream(), handler.stream().filter(each -> !each.isRequest()));
        firstUse = uses(model.stream()).distinct().count() > 1
                ? BodyUse.UNKNOWN
                : steps.map(each -> each.isFormObject() && !bindsAllForms ? BodyUse.UNKNOWN : each.bodyUse())
                        .filter(use -> use != BodyUse.NONE)
                        .findFirst()
                        .orElse(BodyUse.NONE);
        boolean mayStream = handler.stream().anyMatch(each -> each.isRequest() || each.bodyUse() == BodyUse.STREAM);
        readByConverter = all.stream().anyMatch(each -> each.bodyUse() == BodyUse.MESSAGE);
        mayBeReadByResolver =
                all.stream().anyMatch(BoundParameter::hasCustomResolver) && !mayStream && !mayForward(method);
    }

    /** A view gets the container's own request, and may forward it to a handler that reads the body. */
    private static boolean mayForward(HandlerMethod method) {
        return !method.hasMethodAnnotation(ResponseBody.class)
                && !AnnotatedElementUtils.hasAnnotation(method.getBeanType(), ResponseBody.class)
                && !HttpEntity.class.isAssignableFrom(method.getMethod().getReturnType());
    }

    private static Stream<BodyUse> uses(Stream<BoundParameter> parameters) {
        return parameters.map(BoundParameter::bodyUse).filter(use -> use != BodyUse.NONE);
    }

    private static boolean isForm(HttpServletRequest request) {
        return FORM.matcher(String.valueOf(request.getContentType())).matches();
    }

    /** Returns the request that binding must use. Throws as binding would if the container refuses a form. */
    HttpServletRequest receive(HttpServletRequest request) {
        boolean form = isForm(request);
        boolean parsedFirst = firstUse == BodyUse.FORM
                || (firstUse == BodyUse.PARTS && request instanceof MultipartRequest)
                || (firstUse == BodyUse.MESSAGE && form && isRebuiltBySpring(request));
        if (form && parsedFirst) {
            request.getParameterMap();
            return request;
        }
        if (request instanceof MultipartRequest || (form && firstUse != BodyUse.MESSAGE)) {
            return request;
        }
        if (readByConverter) {
            return PrefetchedRequest.of(request);
        }
        return mayBeReadByResolver ? PrefetchedRequest.replaceCurrent(request) : request;
    }

    /** Returns whether Spring's message converters get a form that is rebuilt from the request's parameters. */
    private static boolean isRebuiltBySpring(HttpServletRequest request) {
        return request.getMethod().equals("POST")
                && request.getQueryString() == null
                && request.getContentType().contains("application/x-www-form-urlencoded");
    }

    /** Returns the view of a received request from which to resolve a part of the lock's name. */
    HttpServletRequest viewFor(BoundParameter name, HttpServletRequest request) {
        if (!isForm(request)
                || request instanceof MultipartRequest
                || firstUse == BodyUse.FORM
                || firstUse == BodyUse.MESSAGE) {
            return request;
        }
        List<BodyUse> earlier = uses(Stream.concat(
                        model.stream(), handler.stream().limit(name.position())))
                .toList();
        boolean readRaw =
                earlier.contains(BodyUse.STREAM) || (earlier.contains(BodyUse.MESSAGE) && !isRebuiltBySpring(request));
        boolean mayBeReadRaw = Stream.concat(model.stream(), handler.stream().limit(name.position()))
                .anyMatch(BoundParameter::hasCustomResolver);
        return new QueryFirstRequest(request, !readRaw && !(mayBeReadRaw && isOptional(name.parameter())));
    }

    private static boolean isOptional(MethodParameter parameter) {
        RequestParam annotation = parameter.getParameterAnnotation(RequestParam.class);
        return parameter.isOptional()
                || Map.class.isAssignableFrom(parameter.getParameterType())
                || (annotation != null
                        && !(annotation.required() && annotation.defaultValue().equals(ValueConstants.DEFAULT_NONE)));
    }
}
