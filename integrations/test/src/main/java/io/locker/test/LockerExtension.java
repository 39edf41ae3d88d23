package io.locker.test;

import io.locker.Locker;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives each test its own {@link TestLocker}, and closes it afterwards. The test, its constructor and its
 * {@code @BeforeEach} methods receive it, or its {@link Locker}, as a parameter. Requires JUnit 5.12 or later.
 */
public final class LockerExtension implements ParameterResolver {

    /** JUnit 5.12 closes only the deprecated kind of resource; later versions prefer the other. */
    @SuppressWarnings("deprecation")
    private record Resource(TestLocker locks) implements ExtensionContext.Store.CloseableResource, AutoCloseable {
        @Override
        public void close() {
            locks.close();
        }
    }

    /** Creates the extension. Called by JUnit. */
    public LockerExtension() {}

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == TestLocker.class || type == Locker.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        ExtensionContext.Store store = context.getStore(ExtensionContext.Namespace.create(LockerExtension.class));
        Resource resource = store.get(Resource.class, Resource.class);
        if (resource == null) {
            resource = new Resource(new TestLocker());
            store.put(Resource.class, resource);
        }
        return parameter.getParameter().getType() == Locker.class
                ? resource.locks().locker()
                : resource.locks();
    }
}
