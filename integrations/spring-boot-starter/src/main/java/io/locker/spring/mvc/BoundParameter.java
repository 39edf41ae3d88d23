package io.locker.spring.mvc;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.InputStream;
import java.io.Reader;
import java.lang.reflect.Method;
import java.security.Principal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.io.InputStreamResource;
import org.springframework.http.HttpEntity;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.converter.GenericHttpMessageConverter;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.SmartHttpMessageConverter;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.CookieValue;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RequestPart;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.annotation.ModelAttributeMethodProcessor;
import org.springframework.web.method.annotation.RequestParamMapMethodArgumentResolver;
import org.springframework.web.method.annotation.RequestParamMethodArgumentResolver;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.multipart.MultipartRequest;
import org.springframework.web.multipart.support.MultipartResolutionDelegate;
import org.springframework.web.servlet.mvc.method.annotation.AbstractMessageConverterMethodArgumentResolver;
import org.springframework.web.servlet.mvc.method.annotation.RequestPartMethodArgumentResolver;

/** A parameter of a handler or a {@code @ModelAttribute} method, and what Spring MVC does to resolve it. */
record BoundParameter(MethodParameter parameter, @Nullable HandlerMethodArgumentResolver resolver) {
    private static final Pattern SPRING =
            Pattern.compile("org\\.springframework\\.(web|http|security|data\\.web)\\..*");
    private static final Set<Class<?>> HARMLESS_ANNOTATIONS =
            Set.of(PathVariable.class, RequestParam.class, RequestHeader.class, CookieValue.class, RequestPart.class);
    private static final List<Class<?>> HARMLESS_TYPES = List.of(
            ServletRequest.class,
            ServletResponse.class,
            InputStream.class,
            Reader.class,
            MultipartFile.class,
            HttpHeaders.class,
            Principal.class,
            Model.class,
            Hold.class,
            FencingToken.class);

    /** How a parameter uses the body. A container gives out a form either parsed or raw, so the first use decides. */
    enum BodyUse {
        NONE,
        /** Spring MVC asks for request parameters. */
        FORM,
        /** Spring MVC asks for the parts of a multipart request. */
        PARTS,
        /** Spring MVC reads the body with a message converter. */
        MESSAGE,
        /** The method gets the stream. */
        STREAM,
        /** Other code gets the request. */
        UNKNOWN
    }

    static List<BoundParameter> of(HandlerMethod method, @Nullable List<HandlerMethodArgumentResolver> resolvers) {
        return Stream.of(method.getMethodParameters())
                .map(each -> of(each.clone(), resolvers))
                .toList();
    }

    static List<BoundParameter> of(
            Method method, Class<?> type, @Nullable List<HandlerMethodArgumentResolver> resolvers) {
        return Stream.of(new AnnotatedMethod(method).getMethodParameters())
                .map(each -> of(each.withContainingClass(type), resolvers))
                .toList();
    }

    private static BoundParameter of(
            MethodParameter parameter, @Nullable List<HandlerMethodArgumentResolver> resolvers) {
        parameter.initParameterNameDiscovery(new DefaultParameterNameDiscoverer());
        return new BoundParameter(
                parameter,
                Optional.ofNullable(resolvers).stream()
                        .flatMap(List::stream)
                        .filter(each -> !(each instanceof ReplayingResolver) && each.supportsParameter(parameter))
                        .findFirst()
                        .orElse(null));
    }

    int position() {
        return parameter.getParameterIndex();
    }

    boolean hasCustomResolver() {
        return resolver != null
                && !SPRING.matcher(resolver.getClass().getName()).matches()
                && !isOneOf(Hold.class, FencingToken.class);
    }

    boolean isSimple() {
        return BeanUtils.isSimpleProperty(parameter.nestedIfOptional().getNestedParameterType());
    }

    boolean isRequest() {
        return isOneOf(ServletRequest.class, WebRequest.class, MultipartRequest.class);
    }

    boolean isFormObject() {
        return resolver instanceof ModelAttributeMethodProcessor;
    }

    BodyUse bodyUse() {
        if (hasCustomResolver() || isRequest()) {
            return BodyUse.UNKNOWN;
        }
        if (isOneOf(InputStream.class, Reader.class, InputStreamResource.class)) {
            return BodyUse.STREAM;
        }
        if (resolver instanceof RequestPartMethodArgumentResolver
                || MultipartResolutionDelegate.isMultipartArgument(parameter.nestedIfOptional())) {
            return BodyUse.PARTS;
        }
        ModelAttribute attribute = parameter.getParameterAnnotation(ModelAttribute.class);
        if (resolver instanceof RequestParamMethodArgumentResolver
                || resolver instanceof RequestParamMapMethodArgumentResolver
                || parameter.getParameterType().getName().startsWith("org.springframework.data.domain.")
                || (isFormObject() && (attribute == null || attribute.binding()))) {
            return BodyUse.FORM;
        }
        return resolver instanceof AbstractMessageConverterMethodArgumentResolver ? BodyUse.MESSAGE : BodyUse.NONE;
    }

    /** Returns whether resolving the parameter may read the body's stream. */
    boolean mayReadBody() {
        return hasCustomResolver() || bodyUse() == BodyUse.MESSAGE || bodyUse() == BodyUse.STREAM;
    }

    /** Asks a converter as Spring MVC does for a {@code @RequestBody} or an {@code HttpEntity}. */
    boolean isReadBy(HttpMessageConverter<?> converter, MediaType contentType) {
        ResolvableType type = ResolvableType.forMethodParameter(parameter.nestedIfOptional());
        if (HttpEntity.class.isAssignableFrom(type.toClass())) {
            type = type.getGeneric();
        }
        if (converter instanceof GenericHttpMessageConverter<?> generic) {
            return generic.canRead(type.getType(), parameter.getContainingClass(), contentType);
        }
        return converter instanceof SmartHttpMessageConverter<?> smart
                ? smart.canRead(type, contentType)
                : converter.canRead(type.toClass(), contentType);
    }

    private boolean isOneOf(Class<?>... types) {
        return Stream.of(types).anyMatch(type -> type.isAssignableFrom(parameter.getParameterType()));
    }

    /** Returns whether the parameter is on the short list of those whose binding cannot load data. */
    boolean isHarmless() {
        Class<?> type = parameter.getParameterType();
        boolean plainValue = type.isPrimitive()
                || HandlerSignature.isContinuation(parameter)
                || (BeanUtils.isSimpleValueType(type) && type.getName().startsWith("java."));
        return !hasCustomResolver()
                && Stream.of(parameter.getParameterAnnotations())
                        .allMatch(each -> HARMLESS_ANNOTATIONS.contains(each.annotationType()))
                && (plainValue || HARMLESS_TYPES.stream().anyMatch(each -> each.isAssignableFrom(type)));
    }
}
