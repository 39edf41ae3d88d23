package io.locker.election;

import io.locker.api.AcquireOptions;
import io.locker.api.Candidate;
import io.locker.api.DistributedLock;
import io.locker.api.Election;
import io.locker.api.Leader;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An election on one lock. The leader holds the lock in update mode, under the name of the candidate as its purpose;
 * the other candidates wait in the queue. Update mode excludes other candidates as exclusive mode would, but gives each
 * candidate its own claim. Threads of one process would share an exclusive claim, so other clients could not tell which
 * of them leads.
 */
public final class LockElection implements Election {
    private final DistributedLock lock;
    private final ElectionRuntime runtime;
    private final AcquireOptions options;
    private final Settings settings;

    /**
     * The settings of an election.
     *
     * @param lookAgain the polling interval of an observer, and the pause of a candidate after its leadership
     * @param lease how long a closing candidate waits for its body
     */
    public record Settings(TimeSource time, Duration lookAgain, Duration lease, Duration requestTimeout) {}

    LockElection(DistributedLock lock, ElectionRuntime runtime, Settings settings, AcquireOptions options) {
        this.lock = lock;
        this.runtime = runtime;
        this.settings = settings;
        this.options = options;
    }

    ElectionRuntime runtime() {
        return runtime;
    }

    Settings settings() {
        return settings;
    }

    @Override
    public LockName name() {
        return lock.name();
    }

    @Override
    public Election withLease(Duration lease) {
        Settings changed = new Settings(settings.time(), settings.lookAgain(), lease, settings.requestTimeout());
        return new LockElection(lock, runtime, changed, options.lease(lease));
    }

    @Override
    public Candidate join(String candidate) {
        return start(candidate, null);
    }

    @Override
    public Candidate join(String candidate, Body body) {
        return start(candidate, Objects.requireNonNull(body, "body"));
    }

    /** Joins under the name of the client. */
    LockCandidate joinAsClient(Body body) {
        return start(runtime.locks().holder(), body);
    }

    private LockCandidate start(String candidate, @Nullable Body body) {
        Objects.requireNonNull(candidate, "candidate");
        if (candidate.isBlank()) {
            throw new IllegalArgumentException("The name of a candidate must not be blank. election=" + name());
        }
        return new LockCandidate(this, optionsOf(candidate), body).start();
    }

    private AcquireOptions optionsOf(String candidate) {
        try {
            return options.purpose(candidate);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "The name of a candidate must have at most 200 characters, without control characters or unpaired"
                            + " surrogates. election=" + name() + " length=" + candidate.length(),
                    e);
        }
    }

    @Override
    public Optional<Leader> leader() {
        return leaderOf(lock.inspect());
    }

    static Optional<Leader> leaderOf(LockInfo seen) {
        Optional<LeaderAttachment> note = LeaderAttachment.of(seen.value());
        return seen.holders().stream()
                .filter(one ->
                        one.share().mode() == LockMode.UPDATE && !one.grant().released())
                .filter(one -> note.filter(left -> left.passesBy(one.purpose())).isEmpty())
                .map(one -> new Leader(one.purpose(), one.token(), value(note, one), one.heldFor()))
                .findFirst();
    }

    /** What the holder has published; what a leader before it had published says nothing about it. */
    private static String value(Optional<LeaderAttachment> note, LockInfo.Holder holder) {
        return note.filter(one ->
                        one.kind() == LeaderAttachment.Kind.VALUE && one.token().equals(holder.token()))
                .map(LeaderAttachment::text)
                .orElse("");
    }

    @Override
    public List<String> waiting() {
        return lock.inspect().waiters().stream()
                .filter(one -> one.share().mode() == LockMode.UPDATE)
                .map(LockInfo.Waiter::purpose)
                .toList();
    }

    @Override
    public Observation observe(Consumer<Optional<Leader>> listener) {
        return new ElectionObserver(this, Objects.requireNonNull(listener, "listener")).start();
    }

    @Override
    public String toString() {
        return "Election[name=" + name().value() + "]";
    }
}
