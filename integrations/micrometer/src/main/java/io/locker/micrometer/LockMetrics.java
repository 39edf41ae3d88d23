package io.locker.micrometer;

import io.locker.Locker;
import io.locker.api.CandidateObserver;
import io.locker.api.ClaimObserver;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockObserver;
import io.locker.api.Loss;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Records the meters {@code locker.acquire.duration}, {@code locker.hold.duration}, {@code locker.waiting},
 * {@code locker.held}, {@code locker.handovers} and {@code locker.lost}. Their {@code lock} tag is the lock's name
 * template, {@code unnamed} if it has none, or {@code other} for new templates once 200 are in use.
 *
 * <p>Each election that a client has joined gets the gauge {@code locker.election.leading} and the counter
 * {@code locker.election.failed.leads}. Their {@code lock} tag is its name, or {@code other} once 200 are in use.
 *
 * <p>The counter {@code locker.guard.ended.transactions} has no tags.
 *
 * <p>The meters do not count the holds of merge points and single flights.
 *
 * <p>Create one for each registry, and {@linkplain Locker#addObserver add it} to any number of clients.
 */
public final class LockMetrics implements LockObserver {
    private final MeterRegistry registry;
    private final TagValues tagValues = new TagValues();
    private final Map<String, TemplateMeters> meters = new ConcurrentHashMap<>();
    private final TagValues electionTags = new TagValues();
    private final Map<String, ElectionMeters> elections = new ConcurrentHashMap<>();

    /**
     * Creates an observer. The meters of a template appear with its first claim.
     *
     * @param registry the registry for the meters
     */
    public LockMetrics(MeterRegistry registry) {
        this.registry = Objects.requireNonNull(registry, "registry");
    }

    @Override
    public ClaimObserver claimed(String nameTemplate, LockMode mode) {
        TemplateMeters found = meters.computeIfAbsent(tagValues.ofTemplate(nameTemplate), TemplateMeters::new);
        found.waiting.incrementAndGet();
        return found;
    }

    @Override
    public CandidateObserver joined(LockName election) {
        return elections
                .computeIfAbsent(electionTags.ofTemplate(election.value()), tag -> new ElectionMeters(registry, tag))
                .addCandidate();
    }

    @Override
    public void frozenTransactionEnded() {
        endedTransactions().increment();
    }

    private Counter endedTransactions() {
        return Counter.builder("locker.guard.ended.transactions")
                .description("Frozen transactions of earlier holders that a guard has ended")
                .register(registry);
    }

    private final class TemplateMeters implements ClaimObserver {
        private final AtomicInteger waiting = new AtomicInteger();
        private final AtomicInteger holding = new AtomicInteger();
        private final Tags tags;
        private final Timer acquired;
        private final Timer released;
        private final Counter handOvers;

        TemplateMeters(String template) {
            tags = Tags.of("lock", template);
            gauge("locker.waiting", "Number of waiting claims in this process", waiting);
            gauge("locker.held", "Current holds of this process", holding);
            acquired = acquireTimer("acquired");
            released = holdTimer("released");
            handOvers = Counter.builder("locker.handovers")
                    .description("Hand-overs between threads of this process")
                    .tags(tags)
                    .register(registry);
            for (Loss.Reason reason : Loss.Reason.values()) {
                losses(reason); // an alert on an increase misses the first loss of a series that begins at 1
            }
            endedTransactions();
        }

        private void gauge(String name, String description, AtomicInteger value) {
            Gauge.builder(name, value::get).description(description).tags(tags).register(registry);
        }

        private Timer acquireTimer(String outcome) {
            return Timer.builder("locker.acquire.duration")
                    .description("Time from the request for a lock to its outcome")
                    .tags(tags.and("outcome", outcome))
                    .register(registry);
        }

        private Timer holdTimer(String outcome) {
            return Timer.builder("locker.hold.duration")
                    .description("Time from the grant to the release or loss")
                    .tags(tags.and("outcome", outcome))
                    .register(registry);
        }

        private Counter losses(Loss.Reason reason) {
            return Counter.builder("locker.lost")
                    .description("Holds that were lost instead of released")
                    .tags(tags.and("reason", TagValues.of(reason)))
                    .register(registry);
        }

        @Override
        public void granted(Duration waited, boolean handedOver) {
            waiting.decrementAndGet();
            holding.incrementAndGet();
            acquired.record(waited);
            if (handedOver) {
                handOvers.increment();
            }
        }

        @Override
        public void notGranted(Duration waited, Outcome outcome) {
            waiting.decrementAndGet();
            acquireTimer(TagValues.of(outcome)).record(waited);
        }

        @Override
        public void released(Duration held) {
            holding.decrementAndGet();
            released.record(held);
        }

        @Override
        public void lost(Duration held, Loss.Reason reason) {
            holding.decrementAndGet();
            holdTimer("lost").record(held);
            losses(reason).increment();
        }
    }
}
