package io.locker.internal.framework;

import static io.locker.internal.framework.LockedRules.require;

import io.locker.api.Leadership;
import io.locker.api.LockName;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CancellationException;

/** What {@code @WhileLeader} and {@code LeaderGuard} allow in any framework. */
public final class LeaderRules {
    /** The reason and the remedy for a method that would begin a transaction. */
    public static final String TRANSACTIONAL = "The method or its class is @Transactional, so the whole lead would be"
            + " one transaction; put the annotation on a method that does one step.";

    /** The message for a call of the guard outside a transaction. */
    public static final String NO_TRANSACTION =
            "LeaderGuard needs a JPA or JDBC transaction; call it in a @Transactional method. It cannot guard a"
                    + " reactive transaction, such as one of R2DBC. election=";

    private static final List<String> LOCKING = List.of("LockedJob", "Locked");
    private static final List<String> CALLING =
            List.of("Scheduled", "Schedules", "Async", "Asynchronous", "PostConstruct", "PreDestroy");

    private LeaderRules() {}

    /**
     * Throws an {@link IllegalArgumentException} unless the method can run while its instance leads.
     *
     * @param annotations the simple names of the annotations that apply to the method, including those of its class
     */
    public static void checkMethod(Method method, Collection<String> annotations) {
        require(!Modifier.isPrivate(method.getModifiers()), "The method must not be private.");
        require(!Modifier.isStatic(method.getModifiers()), "The method must not be static.");
        require(
                method.getParameterCount() == 0
                        || List.of(method.getParameterTypes()).equals(List.of(Leadership.class)),
                "The method must have no parameter, or one of type Leadership.");
        require(
                method.getReturnType() == void.class,
                "The method must return void, and block until its work has ended; the lead ends when it returns.");
        for (String other : LOCKING) {
            require(
                    !annotations.contains(other),
                    "The method must not also be locked, because only the leader runs it anyway. annotation=@" + other);
        }
        for (String other : CALLING) {
            require(
                    !annotations.contains(other),
                    "Locker calls the method itself, on a thread of its own; remove the other annotation. For"
                            + " scheduled work, use @LockedJob instead. annotation=@" + other);
        }
    }

    /** Returns the name of an election, whose properties the framework has already replaced. */
    public static LockName checkName(String name) {
        require(
                !name.contains("{"),
                "The name of the election may contain properties as in ${name}, but no other placeholder. name="
                        + name);
        return new LockName(name);
    }

    /** Returns the exception for a method that cannot be run, which stops the build or the start. */
    public static IllegalStateException refusal(Method method, RuntimeException why) {
        return new IllegalStateException(
                "@WhileLeader cannot be used here. " + why.getMessage() + " method="
                        + method.getDeclaringClass().getName() + "." + method.getName(),
                why);
    }

    /**
     * Refuses a further transaction of a lead that is over. JDBC ignores an interrupt, so a loop that always finds work
     * would never end. A method that has taken the interrupt may still guard its last step.
     */
    public static void checkBeforeGuard(Leadership lead) {
        lead.hold().check();
        if (lead.end().isPresent() && Thread.currentThread().isInterrupted()) {
            throw new CancellationException("The lead has ended, so the transaction must not begin its work. election="
                    + lead.hold().name());
        }
    }
}
