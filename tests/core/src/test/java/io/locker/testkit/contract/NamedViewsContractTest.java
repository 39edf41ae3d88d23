package io.locker.testkit.contract;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.testkit.SkippingTime;
import io.locker.testkit.contract.LockSubject.Client;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The contract of the views, on locks that are looked up anew for each call, each time with other options. The lookups
 * do not depend on the backend, so one store is enough.
 */
@ExtendWith(TestThreadGroup.Each.class)
@Execution(ExecutionMode.CONCURRENT)
final class NamedViewsContractTest {
    private ContractFixture fixture;

    @BeforeEach
    void open() {
        SkippingTime time = new SkippingTime();
        BackendUri uri = BackendUri.parse("memory:" + UUID.randomUUID());
        fixture = new ContractFixture(
                new StoreLockSubject(options -> (StoreBackend)
                        new MemoryBackendProvider().open(new OpenRequest(uri, options.requestTimeout(), time))),
                time);
    }

    @AfterEach
    void end() throws Exception {
        fixture.end();
    }

    abstract class LookedUpForEachCall extends JucLockContract {
        abstract Lock lookUp(Locker locker, String name, AcquireOptions options);

        @Override
        ContractFixture fixture() {
            return fixture;
        }

        @Override
        Lock viewOf(Client client) {
            AtomicInteger calls = new AtomicInteger();
            return (Lock) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Lock.class}, (proxy, method, arguments) -> {
                        AcquireOptions options = AcquireOptions.defaults().purpose("call " + calls.incrementAndGet());
                        try {
                            return method.invoke(lookUp(client.locker(), fixture.name(), options), arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        }
    }

    @Nested
    class ReentrantLock extends LookedUpForEachCall {
        @Override
        Lock lookUp(Locker locker, String name, AcquireOptions options) {
            return locker.reentrantLock(name, options);
        }
    }

    @Nested
    class WriteLock extends LookedUpForEachCall {
        @Override
        Lock lookUp(Locker locker, String name, AcquireOptions options) {
            return locker.readWriteLock(name, options).writeLock();
        }
    }
}
