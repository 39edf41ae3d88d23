package io.locker.testsupport.programs;

import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.testkit.contract.LockSubject;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * What a correct program may do on a backend.
 *
 * @param features the features that the backend supports
 * @param chains the number of chains in each thread
 */
record Repertoire(Set<Feature> features, int chains) {
    /** A backend adds the uncertainty of its clock to each minimum hold time, so more would make the runs idle. */
    private static final Duration FINE_CLOCK = Duration.ofMillis(100);

    static Repertoire of(Capabilities declared, LockSubject subject) {
        Set<Feature> features = EnumSet.allOf(Feature.class);
        if (!declared.has(Capability.SHARED)) {
            features.removeAll(List.of(Feature.SHARED, Feature.UPDATE, Feature.CONVERT, Feature.SEMAPHORE));
        }
        if (!declared.has(Capability.FIFO)) {
            features.removeAll(List.of(Feature.TICKET, Feature.REPEAT, Feature.MERGE, Feature.FLIGHT));
        }
        if (!declared.has(Capability.STORE_TIME) || subject.clockUncertainty().compareTo(FINE_CLOCK) > 0) {
            features.remove(Feature.AT_LEAST);
        }
        if (!subject.supportsManyWrites()) {
            features.removeAll(List.of(Feature.KEPT, Feature.REPEAT, Feature.LARGE_ALL));
        }
        return new Repertoire(features, subject.supportsManyWrites() ? 8 : 2);
    }
}
