package io.locker.spring.jpa;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Protects one locked method from JPA entities that are older than its lock. This class loads without JPA.
 *
 * <ul>
 *   <li>Locker changes no version or collection, runs no callback, and restores nothing after the call.
 *   <li>Unless {@code locker.refresh-entities} is false, it copies a newer row into an entity that the method uses, and
 *       that has no version, unflushed change or load callback.
 *   <li>Any other write that is certain to lose an update throws. Where Locker cannot tell, it warns.
 * </ul>
 *
 * <p>A collection is never refreshed, because the rows that a filtered fetch has left out look like those of another
 * writer. Running a load callback again can transform a value twice, and skipping it leaves derived fields out of date.
 * Comparing the whole session would cost statements for rows that the lock does not protect, and would defeat their
 * version checks.
 */
public final class EntityRules {
    private final BiConsumer<String, String> warnings;
    private final ConfigurableListableBeanFactory beans;
    private final AtomicBoolean called = new AtomicBoolean();
    private final BiConsumer<String, String> deprecations;
    private final Optional<Boolean> refreshEntities;
    private final boolean refreshVersioned;

    /**
     * One call of the method.
     *
     * @param older the {@linkplain PersistenceContexts#contents entities and collections} that may predate the lock
     * @param olderTransaction whether the method's transaction began before the lock was granted
     * @param reentered whether the thread had the lock before, so that it may have loaded everything under the lock
     * @param boundUnderLock whether the arguments were created under the lock
     */
    public record Call(Set<Object> older, boolean olderTransaction, boolean reentered, boolean boundUnderLock) {}

    /** The body of the method. */
    public interface Work {
        @Nullable
        Object run() throws Throwable;
    }

    /** Takes consumers of the text and fields of each warning, and of each use of a deprecated default. */
    public EntityRules(
            BiConsumer<String, String> warnings,
            BiConsumer<String, String> deprecations,
            ConfigurableListableBeanFactory beans,
            Environment environment) {
        this.warnings = warnings;
        this.deprecations = deprecations;
        this.beans = beans;
        Binder properties = Binder.get(environment);
        refreshEntities = properties
                .bind("locker.refresh-entities", Boolean.class)
                .map(Optional::of)
                .orElse(Optional.empty());
        refreshVersioned =
                properties.bind("locker.refresh-versioned", Boolean.class).orElse(false);
    }

    /** Starts to note which entities their own sessions write, because callers do that before a locked call. */
    public static void trackWrites(ConfigurableListableBeanFactory beans) {
        if (PersistenceContexts.HAS_HIBERNATE) {
            SessionListener.trackWrites(beans);
        }
    }

    /** Runs the method on the calling thread, inside its transaction. */
    public @Nullable Object apply(Call call, Object[] arguments, Work work) throws Throwable {
        if (PersistenceContexts.hasOtherProvider()) {
            warn(
                    "@Locked can refresh entities only with Hibernate. Load them under the lock, and set"
                            + " refresh = false.",
                    "");
        }
        if (!PersistenceContexts.HAS_HIBERNATE) {
            return work.run();
        }
        if (!called.getAndSet(true)) {
            SessionListener.registerWithCachingFactories(beans);
        }
        return SessionListener.watch(this, call, arguments, work);
    }

    boolean copiesColumns() {
        return refreshEntities.orElse(true);
    }

    boolean refreshesVersioned() {
        return refreshVersioned && copiesColumns();
    }

    void afterCopy(String fields) {
        if (refreshEntities.isEmpty()) {
            deprecations.accept(
                    "@Locked has copied a newer row into an entity that was loaded before the lock. This refresh is"
                            + " deprecated, because it can silently defeat a check against the old values, or change"
                            + " the entity's hash code. Take the lock before loading and set"
                            + " locker.refresh-entities=false, or set it to true to keep the refresh without this"
                            + " warning.",
                    fields);
        }
    }

    void warn(String text, String fields) {
        warnings.accept(text, fields);
    }
}
