package io.locker.spring.jpa;

import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Protects one locked method from JPA entities that are older than its lock. This class loads without JPA.
 *
 * <p>A write that is certain to lose an update throws. Where Locker cannot tell, it warns. It never writes into an
 * entity, because the caller may have decided on the old values. It compares only what the method uses: the whole
 * session would cost statements for rows that the lock does not protect.
 */
public final class EntityRules {
    private final BiConsumer<String, String> warnings;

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

    /** Takes a consumer of the text and fields of each warning. */
    public EntityRules(BiConsumer<String, String> warnings) {
        this.warnings = warnings;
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
                    "@Locked can check entities only with Hibernate. Load them under the lock, and set"
                            + " refresh = false.",
                    "");
        }
        if (!PersistenceContexts.HAS_HIBERNATE) {
            return work.run();
        }
        return SessionListener.watch(this, call, arguments, work);
    }

    void warn(String text, String fields) {
        warnings.accept(text, fields);
    }
}
