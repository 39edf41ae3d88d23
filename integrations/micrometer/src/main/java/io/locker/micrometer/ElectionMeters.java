package io.locker.micrometer;

import io.locker.api.CandidateObserver;
import io.locker.api.CandidateStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The meters of one election, for all of its candidates in this process. */
final class ElectionMeters {
    private final Map<Follower, CandidateStatus.State> states = new ConcurrentHashMap<>();
    private final Counter failedLeads;

    ElectionMeters(MeterRegistry registry, String election) {
        failedLeads = Counter.builder("locker.election.failed.leads")
                .description("Leads of this process that ended with an exception")
                .tag("lock", election)
                .register(registry);
        Gauge.builder("locker.election.leading", this::leading)
                .description("1 if this process leads the election, and 0 if it is only a candidate")
                .tag("lock", election)
                .register(registry);
    }

    /** An election that the process has left must not look like one without a leader. */
    private double leading() {
        return states.values().stream()
                .mapToDouble(state -> state == CandidateStatus.State.LEADING ? 1 : 0)
                .reduce(Double::sum)
                .orElse(Double.NaN);
    }

    CandidateObserver addCandidate() {
        return new Follower();
    }

    private final class Follower implements CandidateObserver {
        private long counted;

        @Override
        public void changed(CandidateStatus status) {
            failedLeads.increment((double) (status.failedLeads() - counted));
            counted = status.failedLeads();
            if (status.state() == CandidateStatus.State.LEFT) {
                states.remove(this);
            } else {
                states.put(this, status.state());
            }
        }
    }
}
