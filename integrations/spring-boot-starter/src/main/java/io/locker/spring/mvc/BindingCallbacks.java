package io.locker.spring.mvc;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.bind.support.ConfigurableWebBindingInitializer;
import org.springframework.web.bind.support.WebBindingInitializer;
import org.springframework.web.method.ControllerAdviceBean;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdvice;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

/**
 * Finds the application's validators, deserializers and body advice in the binding of a handler, because these may read
 * what its lock protects. Whatever it cannot inspect counts as one of them.
 *
 * <p>It knows Jackson and Bean Validation only by name: both are optional, and their packages depend on the version.
 */
final class BindingCallbacks {
    private static final Pattern STANDARD_CONSTRAINT =
            Pattern.compile("(jakarta\\.validation|org\\.hibernate\\.validator)\\..*");
    private static final Pattern STANDARD_VALIDATOR =
            Pattern.compile("org\\.springframework\\.(validation\\.beanvalidation\\..*|.*\\$NoOpValidator)");
    private static final Pattern STANDARD_MODULE = Pattern.compile(
            "(jackson-(datatype|module)-|(com\\.fasterxml|tools\\.jackson|org\\.springframework)\\.|Spring Data ).*");

    /** The standard annotations through which validation reaches the application's code. */
    private static final Set<String> VALIDATION_HOOKS =
            Set.of("AssertTrue", "AssertFalse", "GroupSequenceProvider", "ScriptAssert", "ParameterScriptAssert");

    /** The annotations through which Jackson reaches the application's code, or classes that no field names. */
    private static final Set<String> JACKSON_HOOKS = Set.of(
            "JsonDeserialize",
            "JsonCreator",
            "JsonValueInstantiator",
            "JacksonInject",
            "JsonIdentityInfo",
            "JsonTypeInfo");

    private final RequestMappingHandlerAdapter adapter;
    private final ApplicationContext context;
    private final HandlerMethod handler;

    BindingCallbacks(RequestMappingHandlerAdapter adapter, ApplicationContext context, HandlerMethod handler) {
        this.adapter = adapter;
        this.context = context;
        this.handler = handler;
    }

    /** Returns whether one of the callbacks may run for these parameters of the handler. */
    boolean mayRun(List<BoundParameter> parameters, boolean hasInitBinders) {
        try {
            return hasValidator(parameters, hasInitBinders)
                    || parameters.stream()
                            .filter(BoundParameter::isMessage)
                            .anyMatch(body -> hasBodyAdvice() || hasDeserializer(body));
        } catch (RuntimeException | LinkageError cannotInspect) {
            return true;
        }
    }

    private boolean hasValidator(List<BoundParameter> parameters, boolean hasInitBinders) {
        Set<Class<?>> signature = DeclaredAnnotations.of(handler);
        if (hasCustomConstraint(signature)) {
            return true;
        }
        // Spring MVC validates an argument for any annotation with such a name.
        if (signature.stream().noneMatch(each -> each.getSimpleName().startsWith("Valid"))) {
            return signature.stream().anyMatch(BindingCallbacks::isConstraint) && hasConstraintMappings();
        }
        return hasInitBinders
                || hasGlobalValidator()
                || hasConstraintMappings()
                || parameters.stream()
                        .anyMatch(each -> hasCustomConstraint(DeclaredAnnotations.of(each.applicationTypes())));
    }

    private static boolean hasCustomConstraint(Set<Class<?>> annotations) {
        return annotations.stream()
                .anyMatch(each -> STANDARD_CONSTRAINT.matcher(each.getName()).matches()
                        ? VALIDATION_HOOKS.contains(each.getSimpleName())
                        : isConstraint(each));
    }

    private static boolean isConstraint(Class<?> annotation) {
        return isAnnotated(annotation, Set.of("Constraint"));
    }

    private boolean hasGlobalValidator() {
        WebBindingInitializer initializer = adapter.getWebBindingInitializer();
        if (initializer == null || initializer.getClass() != ConfigurableWebBindingInitializer.class) {
            return initializer != null;
        }
        Object validator = ((ConfigurableWebBindingInitializer) initializer).getValidator();
        if (validator != null && validator.getClass().getName().startsWith("org.springframework.boot.")) {
            validator = call(validator, "getTarget");
        }
        return validator != null
                && !STANDARD_VALIDATOR.matcher(validator.getClass().getName()).matches();
    }

    /** Returns whether the application may add constraints or their validators without annotations. */
    private boolean hasConstraintMappings() {
        return Stream.of("validation.xml", "services/jakarta.validation.ConstraintValidator")
                        .anyMatch(file -> context.getResource("classpath:META-INF/" + file)
                                .exists())
                || beanTypes()
                        .flatMap(DeclaredAnnotations::hierarchy)
                        .anyMatch(type -> type.getName().endsWith(".ValidationConfigurationCustomizer"));
    }

    private boolean hasBodyAdvice() {
        return ControllerAdviceBean.findAnnotatedBeans(context).stream()
                .filter(advice -> advice.isApplicableToBeanType(handler.getBeanType()))
                .anyMatch(advice ->
                        RequestBodyAdvice.class.isAssignableFrom(Objects.requireNonNull(advice.getBeanType())));
    }

    private boolean hasDeserializer(BoundParameter body) {
        Class<?> mapped = body.mappedType();
        return mapped != null
                && adapter.getMessageConverters().stream()
                        .filter(converter -> converter.canRead(mapped, null))
                        .anyMatch(converter -> isCustomized(converter, body.applicationTypes()));
    }

    private boolean isCustomized(HttpMessageConverter<?> converter, Set<Class<?>> types) {
        if (!converter.getClass().getName().matches("org\\.springframework\\..*Jackson.*")) {
            return !types.isEmpty();
        }
        boolean version2 = ClassUtils.hasMethod(converter.getClass(), "getObjectMapper");
        Object mapper = get(converter, version2 ? "getObjectMapper" : "getMapper");
        Object config = get(mapper, version2 ? "getDeserializationConfig" : "deserializationConfig");
        Stream<?> moduleIds = version2
                ? ((Collection<?>) get(mapper, "getRegisteredModuleIds")).stream()
                : ((Collection<?>) get(mapper, "registeredModules"))
                        .stream().map(each -> get(each, "getRegistrationId"));
        return moduleIds.anyMatch(id -> !STANDARD_MODULE.matcher(id.toString()).matches())
                || call(config, "getProblemHandlers") != null
                || types.stream()
                        .flatMap(DeclaredAnnotations::hierarchy)
                        .anyMatch(type -> call(config, "findMixInClassFor", type) != null)
                || DeclaredAnnotations.of(types).stream().anyMatch(each -> JACKSON_HOOKS.contains(each.getSimpleName()))
                || beanTypes().anyMatch(type -> isAnnotated(type, Set.of("JsonComponent", "JacksonComponent")));
    }

    private Stream<Class<?>> beanTypes() {
        return Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, Object.class, true, false))
                .flatMap(name -> Stream.ofNullable(context.getType(name, false)));
    }

    private static boolean isAnnotated(Class<?> type, Set<String> simpleNames) {
        return MergedAnnotations.from(type, SearchStrategy.SUPERCLASS).stream()
                .anyMatch(each -> simpleNames.contains(each.getType().getSimpleName()));
    }

    private static Object get(Object target, String getter) {
        return Objects.requireNonNull(call(target, getter));
    }

    private static @Nullable Object call(Object target, String name, Object... arguments) {
        Method method = ClassUtils.getMethod(
                target.getClass(),
                name,
                Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new));
        return ReflectionUtils.invokeMethod(method, target, arguments);
    }
}
