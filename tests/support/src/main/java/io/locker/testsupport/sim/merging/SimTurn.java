package io.locker.testsupport.sim.merging;

import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.OutcomeUnknownException;
import io.locker.merging.WorkClaimSender.Turn;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Grant;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.ClientSession;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SimThreads;
import io.locker.testsupport.sim.world.Violation;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The hold under which a simulated process does the work of others. */
final class SimTurn implements Turn {
    private final SimWorkClaimSender client;
    private final SimThreads threads;
    private final LockName name;
    private final ClaimId id;
    private final FencingToken token;
    private final ClientSession session;
    private final CompletableFuture<Loss> lost = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private CompletableFuture<ClaimUpdate> settled = new CompletableFuture<>();
    private boolean released;

    SimTurn(SimWorkClaimSender client, LockName name, Grant grant, ClientSession session) {
        this.client = client;
        this.name = name;
        this.session = session;
        threads = client.time();
        id = grant.claim().id();
        token = new FencingToken(grant.token());
    }

    boolean isValid() {
        return !released && !lost.isDone() && session.isValid();
    }

    /** Takes an update, and says whether it was the last. */
    boolean hear(ClaimUpdate update) {
        switch (update) {
            case ClaimUpdate.Granted _ ->
                throw new Violation(CheckedProperty.GRANTED_ONCE, "Work was granted its turn twice. claim=" + id);
            case ClaimUpdate.Done _, ClaimUpdate.Failed _ -> settled.complete(update);
            case ClaimUpdate.Contended _ -> {}
            case ClaimUpdate.Queued _,
                    ClaimUpdate.Busy _,
                    ClaimUpdate.Refused _,
                    ClaimUpdate.Released _,
                    ClaimUpdate.Withdrawn _,
                    ClaimUpdate.Settled _,
                    ClaimUpdate.Converted _,
                    ClaimUpdate.Lost _ -> lose();
        }
        return ended.isDone();
    }

    void lose() {
        lost.complete(new Loss(Loss.Reason.EXPIRED, name, token, ""));
        settled.complete(new ClaimUpdate.Lost(id, Loss.Reason.EXPIRED, ""));
        ended.complete(true);
    }

    /** Has only what merging and a worker need. */
    @Override
    public Hold hold() {
        return (Hold) Proxy.newProxyInstance(
                Hold.class.getClassLoader(),
                new Class<?>[] {Hold.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "isValid" -> isValid();
                    case "token" -> token;
                    case "lost" -> lost.copy();
                    case "check" -> check();
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private boolean check() {
        if (released) {
            throw new IllegalStateException("The hold was released.");
        }
        if (!isValid()) {
            throw new LockLostException(lost.getNow(new Loss(Loss.Reason.EXPIRED, name, token, "")), null, null);
        }
        return true;
    }

    @Override
    public Map<String, String> waiting() {
        CompletableFuture<List<Claim>> read = new CompletableFuture<>();
        threads.soon(() -> client.process().readWaitingWork(name, read::complete));
        if (!threads.await(threads.nanos() + client.requestTimeout(), read)) {
            throw new BackendUnavailableException("The backend did not respond.", null);
        }
        Map<String, String> waiting = new LinkedHashMap<>();
        read.join().forEach(claim -> waiting.put(claim.id().toString(), claim.payload()));
        return waiting;
    }

    @Override
    public boolean asksForWaitingWork() {
        return client.process().asksForWaitingWork();
    }

    @Override
    public boolean settleUnlessOthersWait(Map<String, String> results) {
        return !send(new LockOperation.Settle(id, byClaim(results), true)).heldBack();
    }

    @Override
    public void settle(Map<String, String> results) {
        send(new LockOperation.Settle(id, byClaim(results), false));
    }

    private ClaimUpdate.Done send(LockOperation operation) {
        CompletableFuture<ClaimUpdate> answer = new CompletableFuture<>();
        threads.soon(() -> {
            settled = answer;
            if (lost.isDone()) {
                lose();
            } else {
                client.process().submit(name, operation);
            }
        });
        if (!threads.await(threads.nanos() + client.requestTimeout(), answer)) {
            throw new OutcomeUnknownException("The backend did not respond in time.", null);
        }
        if (answer.join() instanceof ClaimUpdate.Failed failed) {
            throw failed.why();
        }
        if (answer.join() instanceof ClaimUpdate.Done done) {
            return done;
        }
        throw new LockLostException(lost.join(), null, null);
    }

    private Map<ClaimId, String> byClaim(Map<String, String> results) {
        List<String> texts = new ArrayList<>(results.values());
        if (client.has(PlantedBug.RESULTS_MIXED_UP)) {
            Collections.rotate(texts, 1);
        }
        Map<ClaimId, String> byClaim = new LinkedHashMap<>();
        results.keySet().forEach(claim -> byClaim.put(ClaimId.parse(claim), texts.get(byClaim.size())));
        return byClaim;
    }

    @Override
    public CompletableFuture<?> release() {
        released = true;
        threads.soon(() -> {
            if (!ended.isDone()) {
                client.process().submit(name, new LockOperation.Release(id, 0));
            }
        });
        return ended;
    }
}
