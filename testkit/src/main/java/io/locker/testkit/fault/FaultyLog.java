package io.locker.testkit.fault;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.Capabilities;
import io.locker.spi.LogBackend;
import io.locker.testkit.fault.FaultyCalls.CallType;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A wrapper around one client's log that lets a test inject faults. */
public final class FaultyLog implements LogBackend {
    private static final Pattern CLAIMS =
            Pattern.compile("(acquire|withdraw|release|let-go|convert|settle|attach|break) ");

    private final LogBackend inner;
    private final FaultyCalls gate;
    private final List<FaultyFollower> followers = new CopyOnWriteArrayList<>();

    /**
     * Creates a wrapper around a log.
     *
     * @param inner the log, opened for one client
     * @param time the client's clock, which is paused together with the client
     */
    public FaultyLog(LogBackend inner, PausableTime time) {
        this(inner, new FaultyCalls(time));
    }

    private FaultyLog(LogBackend inner, FaultyCalls gate) {
        this.inner = inner;
        this.gate = gate;
        gate.onCut(() -> followers.forEach(FaultyFollower::cut));
    }

    /**
     * Wraps another partition with the same fault injector.
     *
     * @param other the partition, opened for the same client
     * @return a wrapper around the partition that shares this log's fault injector
     */
    public FaultyLog beside(LogBackend other) {
        return new FaultyLog(other, gate);
    }

    /**
     * Returns the client's fault injector.
     *
     * @return the same instance on every call
     */
    public ClientFaultInjector faults() {
        return gate;
    }

    @Override
    public long append(String entry) {
        return gate.pass(kind(entry), () -> inner.append(entry));
    }

    /** What is about a claim is a write; what says that sessions live, and nothing else, is a heartbeat. */
    private static CallType kind(String entry) {
        String[] lines = entry.split("\n", -1);
        CallType kind = lines.length == 1 ? CallType.READ : CallType.BEAT;
        for (int i = 1; i < lines.length; i++) {
            if (CLAIMS.matcher(lines[i]).lookingAt()) {
                return CallType.WRITE;
            }
            kind = lines[i].startsWith("beat ") ? kind : CallType.OTHER;
        }
        return kind;
    }

    @Override
    public Subscription follow(long from, Follower follower) {
        return gate.pass(CallType.OTHER, () -> {
            FaultyFollower gated = new FaultyFollower(follower);
            followers.add(gated);
            Subscription subscription = inner.follow(from, gated);
            return () -> {
                followers.remove(gated);
                subscription.close();
            };
        });
    }

    @Override
    public void save(Snapshot snapshot) {
        gate.pass(CallType.OTHER, () -> {
            inner.save(snapshot);
            return true;
        });
    }

    @Override
    public Optional<Snapshot> newest() {
        return gate.pass(CallType.OTHER, inner::newest);
    }

    @Override
    public long madeAt() {
        return gate.pass(CallType.OTHER, inner::madeAt);
    }

    @Override
    public Capabilities capabilities() {
        return inner.capabilities();
    }

    @Override
    public void close() {
        inner.close();
    }

    /** Whoever follows, until the client is cut off. */
    private final class FaultyFollower implements Follower {
        private final Follower follower;
        private final Object calling = new Object();
        private @Nullable BackendUnavailableException over;

        FaultyFollower(Follower follower) {
            this.follower = follower;
        }

        @Override
        public void entry(Entry entry) {
            gate.deliver();
            synchronized (calling) {
                if (over == null) {
                    follower.entry(entry);
                }
            }
        }

        @Override
        public void ended(BackendUnavailableException why) {
            synchronized (calling) {
                if (over == null) {
                    over = why;
                    follower.ended(why);
                }
            }
        }

        void cut() {
            ended(new BackendUnavailableException("The test disconnected the client.", null));
        }
    }
}
