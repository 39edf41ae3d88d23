package io.locker.spring.jpa;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;

/**
 * Remembers which entity states a session has written rather than read. Only those can differ from their rows without
 * another writer. Hibernate keeps the array that it has written as the entity's loaded state, so that array is the key.
 *
 * <p>Reading each row back would be exact, but would add a statement to every write of the application.
 */
final class WrittenStates {
    private static final Set<EventListenerRegistry> REGISTRIES = newWeakSet();
    private static final Set<Object> INSERTED = newWeakSet();
    private static final Set<Object> UPDATED = newWeakSet();

    private WrittenStates() {}

    private static <T> Set<T> newWeakSet() {
        return Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    }

    static void track(SessionFactoryImplementor factory) {
        EventListenerRegistry registry = factory.getEventEngine().getListenerRegistry();
        if (REGISTRIES.add(registry)) {
            registry.getEventListenerGroup(EventType.PRE_INSERT).appendListener(event -> {
                INSERTED.add(event.getState());
                return false;
            });
            registry.getEventListenerGroup(EventType.PRE_UPDATE).appendListener(event -> {
                UPDATED.add(event.getState());
                return false;
            });
        }
    }

    static boolean wasInserted(LoadedEntity entity) {
        return INSERTED.contains(entity.loadedValues());
    }

    /** The second-level cache hands out what other sessions have written. */
    static boolean mayBeWritten(LoadedEntity entity) {
        return wasInserted(entity)
                || UPDATED.contains(entity.loadedValues())
                || entity.persister().canReadFromCache();
    }
}
