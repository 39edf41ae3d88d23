package io.locker.testsupport.sim.merging;

import io.locker.api.MergeBatch;
import io.locker.api.MergePoint;
import io.locker.api.OutcomeUnknownException;
import io.locker.testsupport.sim.merging.SimMergeResource.Operation;
import io.locker.testsupport.sim.world.CallerEnvironment;
import io.locker.testsupport.sim.world.CallerProcess;
import io.locker.testsupport.sim.world.NetworkLink;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends each batch to the resource as one transaction, over the network of its process. Some transactions fail. */
final class SimMergeWorker implements MergePoint.Worker<String, String> {
    private final CallerEnvironment world;
    private final SimWorkClaimSender client;
    private final SimMergeResource resource;
    private final SeededRandom dice;
    private final int failingPermille;

    SimMergeWorker(CallerEnvironment world, SimWorkClaimSender client, SimMergeResource resource, SeededRandom dice) {
        this.world = world;
        this.client = client;
        this.resource = resource;
        this.dice = dice;
        failingPermille = dice.chance(300) || world.has(PlantedBug.FAILURE_FORGOTTEN) ? 900 : 50;
    }

    @Override
    public void apply(MergeBatch<String, String> batch) {
        CompletableFuture<List<String>> answer = send(batch.hold().token().value(), Operation.allOf(batch));
        if (!client.time().await(client.time().nanos() + client.requestTimeout(), answer)) {
            throw world.has(PlantedBug.UNKNOWN_WORK_CALLED_FAILED)
                    ? new IllegalStateException("The resource did not respond.")
                    : new OutcomeUnknownException("The resource did not respond, or the token is stale.", null);
        }
        List<String> outcomes = answer.join();
        if (outcomes.isEmpty()) {
            throw new IllegalStateException("The transaction has failed.");
        }
        for (int i = 0; i < outcomes.size(); i++) {
            batch.operations().get(i).settleAgain(outcomes.get(i));
        }
    }

    /** Completes with the outcomes, or with none if the transaction has failed. A stale token gets no answer. */
    private CompletableFuture<List<String>> send(long token, List<Operation> batch) {
        CompletableFuture<List<String>> answer = new CompletableFuture<>();
        CallerProcess process = client.process();
        long there = process.delay();
        long back = process.delay();
        if (there != NetworkLink.NEVER) {
            world.timeline().after(there, () -> {
                if (resource.admits(token)) {
                    List<String> outcomes = transact(batch);
                    if (back != NetworkLink.NEVER) {
                        process.host().after(back, () -> answer.complete(outcomes));
                    }
                }
            });
        }
        return answer;
    }

    private List<String> transact(List<Operation> batch) {
        if (!dice.chance(failingPermille) || batch.stream().allMatch(resource::knows)) {
            return resource.apply(batch);
        }
        if (batch.size() == 1) {
            resource.refuse(batch.get(0));
        }
        return List.of();
    }
}
