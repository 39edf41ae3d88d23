package io.locker.spring.jpa;

import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Protects one locked method from JPA entities that are older than its lock. This class loads without JPA.
 *
 * <ul>
 *   <li>Locker changes no version, collection or association, runs no callback, and restores nothing after the call.
 *   <li>It copies basic columns into an entity that the method uses, unless the entity has a version, an unflushed
 *       change or a load callback.
 *   <li>Any other write that is certain to lose an update throws. Where Locker cannot tell, it warns.
 * </ul>
 */
public final class EntityRules {
    private final BiConsumer<String, String> warnings;
    private final ConfigurableListableBeanFactory beans;
    private final AtomicBoolean called = new AtomicBoolean();
    final boolean refreshesVersioned;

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

    /** Takes a consumer of each warning's text and fields. */
    public EntityRules(
            BiConsumer<String, String> warnings, ConfigurableListableBeanFactory beans, boolean refreshesVersioned) {
        this.warnings = warnings;
        this.beans = beans;
        this.refreshesVersioned = refreshesVersioned;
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

    void warn(String text, String fields) {
        warnings.accept(text, fields);
    }
}
