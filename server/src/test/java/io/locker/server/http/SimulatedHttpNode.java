package io.locker.server.http;

import io.locker.server.engine.EngineSettings;
import io.locker.server.engine.NotServingException;
import io.locker.server.engine.ServerEngine;
import io.locker.server.engine.ServerLimits;
import io.locker.server.log.LogStateMachine;
import io.locker.server.log.LogStatus;
import io.locker.server.log.ReplicatedLog;
import io.locker.spi.TimeSource;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.OrderedDelivery;
import io.locker.testsupport.sim.world.SeededRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The production engine and {@link ClaimController} of a leader, on a log that commits after a random delay. */
final class SimulatedHttpNode implements TimeSource {
    static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

    private static final Duration CALL = Duration.ofSeconds(10);

    private final EventScheduler timeline;
    private final SeededRandom dice;
    private final OrderedDelivery commits;
    private final ServerEngine engine;
    private final ClaimController claims;
    private Runnable election = () -> {};
    private @Nullable EngineConnection connection;
    private long term;
    private long index;

    SimulatedHttpNode(EventScheduler timeline, SeededRandom dice) {
        this.timeline = timeline;
        this.dice = dice;
        commits = new OrderedDelivery(timeline, Runnable::run);
        EngineSettings settings = new EngineSettings("n1", "n1/1", ServerLimits.defaults(), Duration.ZERO);
        engine = new ServerEngine(settings, Log::new, this, () -> 1 + timeline.now() / EventScheduler.MICRO);
        Duration grace = HttpLimits.defaults().serving().grace();
        claims = new ClaimController(new HttpLimits.Serving(CALL, LONGEST_WAIT, grace, CALL), this, engine);
        elect();
    }

    ClaimController claims() {
        return claims;
    }

    /** Begins a new term, which ends all connections to the engine. */
    void elect() {
        election.run();
    }

    /** Returns the shared connection, or a new one; empty while the node does not serve. */
    Optional<EngineConnection> connect(boolean shared) {
        if (connection == null || connection.isOver() || !shared) {
            EngineConnection fresh = new EngineConnection(CALL, over -> {});
            try {
                fresh.open(engine);
            } catch (NotServingException e) {
                return Optional.empty();
            }
            connection = fresh;
        }
        return Optional.of(connection);
    }

    @Override
    public long nanos() {
        return timeline.now();
    }

    @Override
    public Timer at(long atNanos, Runnable task) {
        CompletableFuture<Void> due = new CompletableFuture<>();
        var _ = due.thenRun(task);
        timeline.at(atNanos, () -> due.complete(null));
        return () -> due.cancel(false);
    }

    private long delay() {
        return dice.between(2, dice.chance(100) ? 30_000 : 300) * EventScheduler.MICRO;
    }

    private final class Log implements ReplicatedLog {
        private final LogStateMachine machine;

        Log(LogStateMachine machine) {
            this.machine = machine;
            election = () -> commits.after(0, () -> {
                machine.lostLeadership();
                machine.becameLeader(++term);
            });
        }

        @Override
        public void append(long inTerm, byte[] entry, Consumer<AppendFailure> failed) {
            commits.after(delay(), () -> {
                if (inTerm == term) {
                    machine.apply(++index, entry);
                }
            });
        }

        @Override
        public void confirmLeadership(Consumer<Boolean> done) {
            timeline.after(delay(), () -> done.accept(true));
        }

        @Override
        public CompletableFuture<Void> snapshot() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public LogStatus status() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Void> add(String address) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Void> remove(String address) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Void> transferTo(String address) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Void> handOver() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
