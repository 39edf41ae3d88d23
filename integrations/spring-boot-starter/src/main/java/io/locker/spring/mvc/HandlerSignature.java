package io.locker.spring.mvc;

import io.locker.internal.framework.LockedRules;
import io.locker.spring.LockTiming;
import io.locker.spring.Locked;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.method.ReturnKind;
import java.lang.reflect.Method;
import java.security.Principal;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/** What the signature of a {@link Locked} method says about its use as a web handler. Spring Web may be missing. */
public final class HandlerSignature {
    private static final String WEB = "org.springframework.web.bind.annotation.";
    private static final List<String> REQUEST_VALUES = List.of(
            "PathVariable", "RequestParam", "RequestHeader", "CookieValue", "MatrixVariable", "RequestAttribute");
    private static final List<String> LOGIN_VALUES = List.of(
            "org.springframework.security.core.annotation.AuthenticationPrincipal",
            "org.springframework.security.core.annotation.CurrentSecurityContext");
    private static final Set<String> REQUEST_TYPES = Set.of(
            "jakarta.servlet.http.HttpServletRequest",
            "org.springframework.web.context.request.WebRequest",
            "org.springframework.http.HttpHeaders");
    private static final Set<String> EARLIER_SOURCES =
            Set.of("RequestAttribute", "SessionAttribute", "SessionAttributes", "AuthenticationPrincipal");
    private static final List<String> ENTITY_ANNOTATIONS = List.of(
            "jakarta.persistence.Entity",
            "jakarta.persistence.MappedSuperclass",
            "org.springframework.data.annotation.Persistent",
            "org.springframework.data.relational.core.mapping.Table");

    private final LockedMethod locked;
    private final boolean hasEntityParameter;
    private final boolean canLockBeforeBinding;

    /** Warns if the lock must come late. */
    public HandlerSignature(LockedMethod locked) {
        this.locked = locked;
        Method method = locked.method();
        Class<?> beanClass = locked.beanClass();
        boolean handler = locked.origin().isHandler();
        List<MethodParameter> parameters = Stream.of(new AnnotatedMethod(method).getMethodParameters())
                .map(parameter -> parameter.withContainingClass(beanClass))
                .filter(parameter -> !isContinuation(parameter))
                .toList();
        hasEntityParameter = handler
                && parameters.stream().anyMatch(each -> containsEntity(ResolvableType.forMethodParameter(each)));
        canLockBeforeBinding = handler
                && !locked.returnKind().isReactive()
                && !ReturnKind.isAsync(method, beanClass)
                && locked.nameParameters().stream().map(parameters::get).allMatch(HandlerSignature::isRequestValue);
        LockedRules.require(
                canLockBeforeBinding || !handler || timing() != LockTiming.BEFORE_BINDING,
                "timing = BEFORE_BINDING needs a handler that is neither @Async nor reactive, and a name that needs"
                        + " no entity, form object or body.");
        if (!canLockBeforeBinding || parameters.stream().anyMatch(HandlerSignature::isEntityFromEarlier)) {
            warnOfLateLock();
        }
    }

    /** The last parameter of a suspending function is not bound, and its type argument is that of the result. */
    static boolean isContinuation(MethodParameter parameter) {
        return parameter.getParameterType().getName().equals("kotlin.coroutines.Continuation");
    }

    /** Returns whether the parameter is an entity that an interceptor or an earlier request may have loaded. */
    private static boolean isEntityFromEarlier(MethodParameter parameter) {
        return containsEntity(ResolvableType.forMethodParameter(parameter))
                && Stream.concat(
                                MergedAnnotations.from(parameter.getParameterAnnotations()).stream(),
                                MergedAnnotations.from(parameter.getContainingClass(), SearchStrategy.TYPE_HIERARCHY)
                                        .stream())
                        .anyMatch(
                                each -> EARLIER_SOURCES.contains(each.getType().getSimpleName()));
    }

    /** Returns whether Spring MVC resolves the parameter without the body, the model or the database. */
    private static boolean isRequestValue(MethodParameter parameter) {
        MergedAnnotations annotations = MergedAnnotations.from(parameter.getParameterAnnotations());
        if (REQUEST_VALUES.stream().anyMatch(name -> annotations.isPresent(WEB + name))
                || LOGIN_VALUES.stream().anyMatch(annotations::isPresent)) {
            return !containsEntity(ResolvableType.forMethodParameter(parameter));
        }
        Class<?> type = parameter.nestedIfOptional().getNestedParameterType();
        return annotations.stream().noneMatch(each -> each.getType().getName().startsWith(WEB))
                && (BeanUtils.isSimpleProperty(type)
                        || Principal.class.isAssignableFrom(type)
                        || REQUEST_TYPES.contains(type.getName()));
    }

    /** Returns whether the type is an entity, or an array, a list or another wrapper of entities. */
    static boolean containsEntity(ResolvableType type) {
        return Stream.concat(Stream.of(type, type.getComponentType()), Stream.of(type.getGenerics()))
                .map(each -> MergedAnnotations.from(each.toClass(), SearchStrategy.SUPERCLASS))
                .anyMatch(annotations -> ENTITY_ANNOTATIONS.stream().anyMatch(annotations::isPresent));
    }

    public LockedMethod method() {
        return locked;
    }

    boolean hasEntityParameter() {
        return hasEntityParameter;
    }

    LockTiming timing() {
        return locked.annotation().timing();
    }

    /** Returns whether the method is a handler that must lock before binding, or else warn. */
    public boolean watchesBinding() {
        return locked.origin().isHandler() && timing() != LockTiming.AFTER_BINDING;
    }

    boolean canLockBeforeBinding() {
        return canLockBeforeBinding;
    }

    /** Warns that the name of the lock needs steps of binding that may load data. */
    void warnOfEarlyBinding(String why) {
        locked.warnings()
                .warn(
                        "A @Locked handler cannot take its lock before all of its binding, so updates can be lost if"
                                + " that binding loads the protected data. Name the lock only by path variables,"
                                + " request parameters and headers, or choose with the attribute timing.",
                        "why=" + why);
    }

    void warnOfLateLock() {
        if (hasEntityParameter && watchesBinding()) {
            locked.warn("A @Locked handler receives an entity before it has its lock, so updates can be lost."
                    + " Load the entity inside the method, or name the lock of a synchronous handler"
                    + " only by path variables, request parameters and headers.");
        }
    }
}
