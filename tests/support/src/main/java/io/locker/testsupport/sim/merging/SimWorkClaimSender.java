package io.locker.testsupport.sim.merging;

import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.WorkerOptions;
import io.locker.merging.WorkClaimSender;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation.WaitMode;
import io.locker.spi.TimeSource;
import io.locker.statemachine.ClaimId;
import io.locker.testsupport.sim.world.CallerEnvironment;
import io.locker.testsupport.sim.world.CallerProcess;
import io.locker.testsupport.sim.world.ClaimListener;
import io.locker.testsupport.sim.world.ClientSession;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.sim.world.SimThreads;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Connects the production code of merging to a simulated process, as a client connects it to a backend. */
final class SimWorkClaimSender implements WorkClaimSender, ClaimListener {
    private static final int LATE_COPIES_PERMILLE = 500;

    private final CallerEnvironment world;
    private final CallerProcess process;
    private final SimThreads threads;
    private final SeededRandom dice;
    private final WorkerOptions workerOptions;
    private final Limits limits;
    private final Map<ClaimId, SimWorkClaim> claims = new LinkedHashMap<>();

    SimWorkClaimSender(CallerEnvironment world, CallerProcess process, SimThreads threads, SeededRandom dice) {
        this.world = world;
        this.process = process;
        this.threads = threads;
        this.dice = dice;
        WorkerOptions bounded = WorkerOptions.defaults().withMaxConcurrency(1 + dice.below(4));
        workerOptions = dice.chance(250) ? bounded.withMaxRunTime(Duration.ofMillis(100)) : bounded;
        // Tiny limits split results into several requests, and keep some operations out of their claims.
        limits = dice.chance(250) ? new Limits(4, 100, false) : Limits.OF_LOG_OR_SERVICE;
    }

    @Override
    public WorkClaim claim(LockName name, String work, String purpose, boolean announced) {
        SimWorkClaim claim = new SimWorkClaim(this, name, work, announced ? WaitMode.ANNOUNCED : WaitMode.QUEUE);
        threads.soon(claim::send);
        return claim;
    }

    /**
     * A request without an answer may still arrive, even after its operations were sent again and answered. The network
     * alone does that too seldom, so this sends such a copy. Its owner only gives it back.
     */
    void mayArriveLate(LockName name, String work) {
        if (world.isHealed() || !dice.chance(LATE_COPIES_PERMILLE)) {
            return;
        }
        process.host().after(dice.between(0, world.lease()), () -> {
            SimWorkClaim copy = new SimWorkClaim(this, name, work, WaitMode.QUEUE);
            CompletableFuture<?> _ = copy.outcome().thenAccept(outcome -> {
                if (outcome instanceof ClaimOutcome.Granted granted) {
                    CompletableFuture<?> unusedRelease = granted.turn().release();
                }
            });
            if (!world.isDraining()) {
                copy.sendAsLateCopy();
            }
        });
    }

    /** A claim gets the updates about an id. */
    void register(ClaimId id, SimWorkClaim claim) {
        claims.put(id, claim);
    }

    @Override
    public void hear(ClaimUpdate update) {
        SimWorkClaim claim = claims.get(update.id());
        if (claim != null && claim.hear(update)) {
            claims.remove(update.id());
        }
    }

    @Override
    public void sessionLost(ClientSession lost) {
        List.copyOf(claims.values()).forEach(claim -> claim.sessionLost(lost));
    }

    boolean has(PlantedBug bug) {
        return world.has(bug);
    }

    CallerProcess process() {
        return process;
    }

    /** After how many nanoseconds a request is given up. */
    long requestTimeout() {
        return world.lease() / 2;
    }

    @Override
    public boolean isClosed() {
        return threads.isStopped();
    }

    @Override
    public SimThreads time() {
        return threads;
    }

    @Override
    public TimeSource threadTime() {
        return threads;
    }

    @Override
    public <T> T join(CompletableFuture<T> future) {
        threads.block(future);
        return future.join();
    }

    @Override
    public boolean hasReachedBackend() {
        return true;
    }

    @Override
    public WorkerOptions workerOptions() {
        return workerOptions;
    }

    @Override
    public Limits limits() {
        return limits;
    }

    @Override
    public LockInfo inspect(LockName name) {
        throw new UnsupportedOperationException("Simulated workers do not support inspecting a lock.");
    }

    @Override
    public Executor workers() {
        return threads;
    }

    @Override
    public Executor background() {
        return threads::soon;
    }

    @Override
    public Executor callbacks() {
        return threads::soon;
    }

    @Override
    public <T> T await(CompletableFuture<T> answer, Supplier<LockInfo> seen)
            throws InterruptedException, ExecutionException {
        threads.block(answer);
        return answer.get();
    }
}
