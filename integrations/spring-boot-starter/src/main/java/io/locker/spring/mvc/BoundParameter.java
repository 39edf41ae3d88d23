package io.locker.spring.mvc;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import jakarta.servlet.ServletRequest;
import java.io.InputStream;
import java.io.Reader;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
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
import org.springframework.core.convert.ConversionService;
import org.springframework.core.io.InputStreamResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpEntity;
import org.springframework.util.MultiValueMap;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.SessionAttribute;
import org.springframework.web.bind.support.ConfigurableWebBindingInitializer;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.annotation.AbstractNamedValueMethodArgumentResolver;
import org.springframework.web.method.annotation.ModelAttributeMethodProcessor;
import org.springframework.web.method.annotation.RequestParamMapMethodArgumentResolver;
import org.springframework.web.method.annotation.RequestParamMethodArgumentResolver;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.multipart.MultipartRequest;
import org.springframework.web.multipart.support.MultipartResolutionDelegate;
import org.springframework.web.servlet.mvc.method.annotation.AbstractMessageConverterMethodArgumentResolver;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestPartMethodArgumentResolver;

/** A parameter of a handler or a {@code @ModelAttribute} method, and what Spring MVC does to resolve it. */
record BoundParameter(MethodParameter parameter, @Nullable HandlerMethodArgumentResolver resolver) {
    private static final Pattern SPRING =
            Pattern.compile("org\\.springframework\\.(web|http|security|data\\.web)\\..*");
    private static final Pattern LIBRARY = Pattern.compile("(java|javax|jakarta|kotlin|org\\.springframework)\\..*");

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
                Stream.ofNullable(resolvers)
                        .flatMap(List::stream)
                        .filter(each -> !(each instanceof ReplayingResolver) && each.supportsParameter(parameter))
                        .findFirst()
                        .orElse(null));
    }

    int position() {
        return parameter.getParameterIndex();
    }

    boolean hasCustomResolver() {
        return resolver != null && isCustom(resolver) && !isOneOf(Hold.class, FencingToken.class);
    }

    private static boolean isCustom(Object component) {
        return !SPRING.matcher(component.getClass().getName()).matches();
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

    boolean isMessage() {
        return resolver instanceof AbstractMessageConverterMethodArgumentResolver;
    }

    /** Returns the class that a message is deserialized into, or null if it stays text, bytes, a file or a form. */
    @Nullable
    Class<?> mappedType() {
        ResolvableType type = ResolvableType.forMethodParameter(parameter);
        Class<?> content = (isOneOf(HttpEntity.class, Optional.class) ? type.getGeneric() : type).toClass();
        boolean raw = MultipartResolutionDelegate.isMultipartArgument(parameter.nestedIfOptional())
                || Stream.of(String.class, byte[].class, Resource.class, MultiValueMap.class)
                        .anyMatch(each -> each.isAssignableFrom(content));
        return raw ? null : content;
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
        return isMessage() ? BodyUse.MESSAGE : BodyUse.NONE;
    }

    private boolean isOneOf(Class<?>... types) {
        return Stream.of(types).anyMatch(type -> type.isAssignableFrom(parameter.getParameterType()));
    }

    /** Returns whether the argument can hold an entity, or what a resolver or converter of the application makes. */
    boolean canLoad(RequestMappingHandlerAdapter adapter, boolean hasInitBinders) {
        ResolvableType type = ResolvableType.forMethodParameter(parameter);
        if (hasCustomResolver() || HandlerSignature.containsEntity(type)) {
            return true;
        }
        if (resolver instanceof AbstractNamedValueMethodArgumentResolver) {
            return !parameter.hasParameterAnnotation(RequestAttribute.class)
                    && !parameter.hasParameterAnnotation(SessionAttribute.class)
                    && !applicationTypes().isEmpty();
        }
        if (isFormObject()) {
            Set<Class<?>> types = applicationTypes();
            // An @InitBinder method may register an editor for the type of a field.
            return (hasInitBinders && types.size() > 1)
                    || types.stream().anyMatch(each -> isEntity(each) || isConverted(each, adapter));
        }
        return isMessage()
                && applicationTypes().stream()
                        .anyMatch(each -> isEntity(each)
                                || adapter.getMessageConverters().stream()
                                        .anyMatch(converter -> isCustom(converter) && converter.canRead(each, null)));
    }

    private static boolean isEntity(Class<?> type) {
        return HandlerSignature.containsEntity(ResolvableType.forClass(type));
    }

    private static boolean isConverted(Class<?> type, RequestMappingHandlerAdapter adapter) {
        ConversionService conversions =
                adapter.getWebBindingInitializer() instanceof ConfigurableWebBindingInitializer known
                        ? known.getConversionService()
                        : null;
        return conversions == null || conversions.canConvert(String.class, type);
    }

    /** Returns the application's classes in the type, its type arguments and its fields, except for enums. */
    Set<Class<?>> applicationTypes() {
        Set<Class<?>> found = new HashSet<>();
        Set<Object> seen = new HashSet<>();
        List<ResolvableType> open = new ArrayList<>(List.of(ResolvableType.forMethodParameter(parameter)));
        while (!open.isEmpty()) {
            ResolvableType next = open.remove(open.size() - 1);
            Class<?> type = next.toClass();
            if (seen.add(List.of(next.getType(), type))) {
                open.addAll(next.isArray() ? List.of(next.getComponentType()) : List.of(next.getGenerics()));
                if (!(type.isPrimitive()
                                || type.isArray()
                                || type.isEnum()
                                || LIBRARY.matcher(type.getName()).matches())
                        && found.add(type)) {
                    addFieldTypes(type, open);
                }
            }
        }
        return found;
    }

    private static void addFieldTypes(Class<?> type, List<ResolvableType> types) {
        try {
            ReflectionUtils.doWithFields(
                    type,
                    field -> types.add(ResolvableType.forField(field, type)),
                    field -> !Modifier.isStatic(field.getModifiers()));
        } catch (IllegalStateException | TypeNotPresentException typeOfAFieldIsMissing) {
            // No request can fill such a field.
        }
    }
}
