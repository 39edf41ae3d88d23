package io.locker.testkit.contract;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.service.ServiceConnector;
import io.locker.testkit.fault.Fault;
import io.locker.testkit.fault.FaultyService;
import io.locker.testkit.fault.PausableTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The subject for any {@link ServiceConnector}, with a fault injector between each client and the service. */
public class ServiceLockSubject implements LockSubject {
    private final Function<LockerOptions, ServiceConnector> opener;

    /**
     * Creates a subject for a service.
     *
     * @param opener a function that opens the same service again, for a client with the given options
     */
    public ServiceLockSubject(Function<LockerOptions, ServiceConnector> opener) {
        this.opener = opener;
    }

    @Override
    public final Client open(LockerOptions options) {
        PausableTime time = new PausableTime(options.time());
        FaultyService service = new FaultyService(opener.apply(options), time);
        return new Client(Locker.using(service, options.withTime(time)), service.faults());
    }

    /**
     * Returns the supported faults, which exclude lost wake-ups because a service loses them only with the connection.
     */
    @Override
    public final Set<Fault> faults() {
        return EnumSet.complementOf(EnumSet.of(Fault.LOST_WAKE_UPS));
    }

    @Override
    public Optional<String> address() {
        return Optional.empty();
    }

    /** Returns an empty result, unless overridden by a subject that can inspect the service. */
    @Override
    public Optional<List<String>> leftovers() {
        return Optional.empty();
    }

    @Override
    public void close() {}
}
