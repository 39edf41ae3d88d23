package io.locker.spring.mvc;

import io.locker.spring.LockTiming;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.web.bind.annotation.SessionAttributes;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

/**
 * Divides the binding of one locked handler into the steps before and under its lock. All steps run under the lock,
 * unless they are all harmless or the name needs them. The name needs its own arguments, and, if the application
 * resolves one of those, the {@code @ModelAttribute} methods that may prepare for that.
 *
 * <p>The starter assumes that binding an argument loads entities, unless the binding is on a short list of harmless
 * ones. The opposite list, of steps that do load entities, would miss new validators and deserializers. A lock that is
 * taken too early only makes an invalid request wait, whereas a lock that is taken too late loses updates.
 */
final class HandlerBinding {
    final NameArguments name;
    final BodyAccess body;
    final List<ControllerMethod> modelMethods;
    final List<ControllerMethod> modelBeforeLock;
    final List<ControllerMethod> modelUnderLock;
    final boolean needsConnection;

    /** Whether Locker's resolver can lend a received body to all its readers, so that nobody else gets a wrapper. */
    final boolean lendsBody;

    private final HandlerSignature signature;
    private final boolean harmless;

    /** Why the lock has to follow all binding, or null. */
    private final @Nullable String obstacle;

    private volatile boolean changesName;

    HandlerBinding(
            RequestMappingHandlerAdapter adapter,
            ApplicationContext context,
            HandlerMethod handler,
            HandlerSignature signature,
            ReplayingResolver replaying) {
        this.signature = signature;
        Class<?> controller = handler.getBeanType();
        List<ControllerMethod> initBinders = ControllerMethod.find(
                context,
                controller,
                RequestMappingHandlerAdapter.INIT_BINDER_METHODS,
                adapter.getInitBinderArgumentResolvers());
        modelMethods = ControllerMethod.find(
                context,
                controller,
                RequestMappingHandlerAdapter.MODEL_ATTRIBUTE_METHODS,
                adapter.getArgumentResolvers());
        List<BoundParameter> parameters = BoundParameter.of(handler, adapter.getArgumentResolvers());
        name = new NameArguments(adapter, parameters, initBinders, signature, replaying);
        boolean auto = signature.timing() == LockTiming.AUTO;
        modelBeforeLock = modelMethods.stream()
                .filter(each -> auto && !name.replayed.isEmpty() && ModelMethods.prepares(each))
                .toList();
        modelUnderLock = modelMethods.stream()
                .filter(each -> !modelBeforeLock.contains(each))
                .toList();
        List<BoundParameter> underLock = parameters.stream()
                .filter(each -> !name.replayed.contains(each))
                .toList();
        body = new BodyAccess(
                handler,
                modelMethods,
                BodyAccess.usesOf(modelUnderLock, underLock),
                adapter,
                signature.method().warnings());
        needsConnection = signature.hasEntityParameter()
                || signature.method().isTransactional()
                || modelMethods.stream()
                        .anyMatch(each ->
                                HandlerSignature.containsEntity(ResolvableType.forMethodReturnType(each.method())));
        boolean keepsModel = AnnotatedElementUtils.hasAnnotation(controller, SessionAttributes.class);
        harmless = auto
                && modelMethods.isEmpty()
                && initBinders.isEmpty()
                && !keepsModel
                && !handler.shouldValidateArguments()
                && underLock.stream().allMatch(BoundParameter::isHarmless);
        obstacle = harmless ? null : takeOver(adapter, parameters, keepsModel, replaying);
        lendsBody = !harmless
                && obstacle == null
                && !body.mayBeReadByModel()
                && parameters.stream()
                        .filter(BoundParameter::mayReadBody)
                        .allMatch(each -> replaying.takeOver(each, adapter));
    }

    /** Puts Locker's resolver in charge of the parameters that need it, or returns why the lock cannot come first. */
    private @Nullable String takeOver(
            RequestMappingHandlerAdapter adapter,
            List<BoundParameter> parameters,
            boolean keepsModel,
            ReplayingResolver replaying) {
        if (!signature.canLockBeforeBinding()) {
            return "The name needs a bound argument, or the handler is @Async or reactive.";
        }
        if (!modelBeforeLock.isEmpty()
                && (keepsModel
                        || ControllerMethod.parametersOf(modelBeforeLock).stream()
                                .anyMatch(BoundParameter::isFormObject))) {
            return "A @ModelAttribute method that may prepare for the name's resolver depends on the model.";
        }
        parameters.stream().filter(BoundParameter::isRequest).forEach(each -> replaying.takeOver(each, adapter));
        return Stream.concat(name.mayBeReplayed(), parameters.stream().limit(modelBeforeLock.isEmpty() ? 0 : 1))
                        .allMatch(each -> replaying.takeOver(each, adapter))
                ? null
                : "The application has replaced the resolvers of its handler adapter.";
    }

    /** Keeps the lock early, so that each request whose name changes is refused, and not only the first. */
    void noteNameChange() {
        changesName = true;
    }

    /** Returns whether to lock before binding. Warns if a step that may load data precedes the lock. */
    boolean locksEarly() {
        if (harmless) {
            return false;
        }
        String late = obstacle == null && !changesName && name.dependsOnBinding()
                ? "The name's resolver needs an earlier step."
                : obstacle;
        if (late != null) {
            if (!signature.hasEntityParameter()) { // which has its own warning
                signature.warnOfEarlyBinding(late);
            }
            return false;
        }
        if (!modelBeforeLock.isEmpty()) {
            signature.warnOfEarlyBinding("The name's resolver may need the @ModelAttribute methods without a result.");
        } else if (name.overtakesResolvers()) {
            signature.warnOfEarlyBinding(
                    "The name's resolver overtakes those of earlier parameters, and may need them.");
        }
        return true;
    }
}
