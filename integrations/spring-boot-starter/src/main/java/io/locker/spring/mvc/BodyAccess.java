package io.locker.spring.mvc;

import io.locker.spring.method.MethodWarnings;
import io.locker.spring.mvc.BoundParameter.BodyUse;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpEntity;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.bind.annotation.ValueConstants;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.multipart.MultipartRequest;
import org.springframework.web.multipart.support.MultipartResolutionDelegate;
import org.springframework.web.multipart.support.StandardMultipartHttpServletRequest;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.util.WebUtils;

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
    private final List<BodyUse> usesUnderLock;
    private final MethodWarnings warnings;
    private final List<HttpMessageConverter<?>> converters;
    private final List<BoundParameter> converted;
    private final boolean mayBeReadByResolver;

    /** Takes the {@linkplain #usesOf uses} by the steps that follow the lock. */
    BodyAccess(
            HandlerMethod method,
            List<ControllerMethod> modelMethods,
            List<BodyUse> usesUnderLock,
            RequestMappingHandlerAdapter adapter,
            MethodWarnings warnings) {
        handler = BoundParameter.of(method, adapter.getArgumentResolvers());
        converters = adapter.getMessageConverters();
        this.usesUnderLock = usesUnderLock;
        this.warnings = warnings;
        model = ControllerMethod.parametersOf(modelMethods);
        firstUse = usesOf(modelMethods, handler).stream().findFirst().orElse(BodyUse.NONE);
        List<BoundParameter> all =
                Stream.concat(model.stream(), handler.stream()).toList();
        boolean mayStream = handler.stream().anyMatch(each -> each.isRequest() || each.bodyUse() == BodyUse.STREAM);
        converted =
                all.stream().filter(each -> each.bodyUse() == BodyUse.MESSAGE).toList();
        mayBeReadByResolver =
                all.stream().anyMatch(BoundParameter::hasCustomResolver) && !mayStream && !mayForward(method);
    }

    /** Returns how binding uses the body, in order. Model methods run first, and in no fixed order. */
    static List<BodyUse> usesOf(List<ControllerMethod> modelMethods, List<BoundParameter> handler) {
        List<BoundParameter> model = ControllerMethod.parametersOf(modelMethods);
        if (uses(model.stream()).distinct().count() > 1) {
            return List.of(BodyUse.UNKNOWN);
        }
        boolean bindsAllForms = modelMethods.stream()
                .allMatch(each -> ModelMethods.annotationOf(each).binding());
        // The handler itself gets its hands on the request only after binding.
        return Stream.concat(model.stream(), handler.stream().filter(each -> !each.isRequest()))
                .map(each -> each.isFormObject() && !bindsAllForms ? BodyUse.UNKNOWN : each.bodyUse())
                .filter(use -> use != BodyUse.NONE)
                .toList();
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

    /** Parses a form if binding would begin with that. */
    void parseForm(HttpServletRequest request) {
        if (isForm(request) && parses(firstUse, request)) {
            FormRefusedException.parse(request);
        }
    }

    /** Returns the request that binding must use, with any body that is not a parsed form. */
    HttpServletRequest receive(HttpServletRequest request) {
        boolean form = isForm(request);
        if (request instanceof MultipartRequest
                || (form && (firstUse != BodyUse.MESSAGE || isRebuiltBySpring(request)))) {
            return request;
        }
        if (!converted.isEmpty()) {
            return PrefetchedRequest.of(request, isConvertible(request), warnings);
        }
        return mayBeReadByResolver ? PrefetchedRequest.replaceCurrent(request, warnings) : request;
    }

    private boolean isConvertible(HttpServletRequest request) {
        try {
            MediaType type = Objects.requireNonNullElse(
                    new ServletServerHttpRequest(request).getHeaders().getContentType(),
                    MediaType.APPLICATION_OCTET_STREAM);
            return converted.stream()
                    .anyMatch(each -> converters.stream().anyMatch(converter -> each.isReadBy(converter, type)));
        } catch (IllegalArgumentException invalidType) {
            return false;
        }
    }

    /** Returns whether a model method may read a received body. If a converter follows, it must not use that up. */
    boolean mayBeReadByModel() {
        return uses(model.stream())
                .anyMatch(use -> use == BodyUse.MESSAGE
                        || use == BodyUse.STREAM
                        || (use == BodyUse.UNKNOWN && converted.isEmpty()));
    }

    /** Receives a form whose next use has become known, because the steps before the lock have had their turn. */
    HttpServletRequest receiveForm(HttpServletRequest request, boolean mayWrap) {
        boolean multipart = MultipartResolutionDelegate.isMultipartRequest(request);
        BodyUse next = usesUnderLock.stream()
                .filter(use -> multipart || use != BodyUse.PARTS)
                .findFirst()
                .orElse(BodyUse.NONE);
        if (next == BodyUse.PARTS) {
            MultipartRequest resolved = WebUtils.getNativeRequest(request, MultipartRequest.class);
            (resolved != null ? resolved : new StandardMultipartHttpServletRequest(request)).getFileMap();
        } else if (isForm(request) && parses(next, request)) {
            request.getParameterMap();
        } else if (next == BodyUse.MESSAGE
                && mayWrap
                && !(request instanceof PrefetchedRequest || request instanceof MultipartRequest)) {
            return PrefetchedRequest.of(request, isConvertible(request), warnings);
        }
        return request;
    }

    private static boolean parses(BodyUse use, HttpServletRequest form) {
        return use == BodyUse.FORM
                || (use == BodyUse.PARTS && form instanceof MultipartRequest)
                || (use == BodyUse.MESSAGE && isRebuiltBySpring(form));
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
