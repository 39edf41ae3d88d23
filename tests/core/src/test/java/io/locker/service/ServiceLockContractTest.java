package io.locker.service;

import io.locker.spi.TimeSource;
import io.locker.testkit.SkippingTime;
import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.ServiceLockSubject;
import io.locker.testkit.service.MemoryService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** All that is promised about locks, on a service. */
@Tag("ci")
final class ServiceLockContractTest extends LockContract {
    private final SkippingTime time = new SkippingTime();

    @Override
    protected TimeSource clock() {
        return time;
    }

    @Override
    protected LockSubject newSubject() {
        return new MemoryServiceSubject(new MemoryService(clock()));
    }

    /** A service in this process. */
    private static final class MemoryServiceSubject extends ServiceLockSubject {
        private final MemoryService service;

        MemoryServiceSubject(MemoryService service) {
            super(options -> service.open());
            this.service = service;
        }

        @Override
        public Optional<List<String>> leftovers() {
            List<String> left = new ArrayList<>();
            service.locks().forEach(lock -> left.add("lock " + lock.value()));
            service.sessions().forEach(session -> left.add("session " + session));
            return Optional.of(left);
        }

        @Override
        public void close() {
            service.close();
        }
    }
}
