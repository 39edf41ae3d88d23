package io.locker.election;

import static io.locker.election.ElectionScene.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.Candidate;
import io.locker.api.Election;
import io.locker.api.Leadership;
import io.locker.internal.holding.RunningCalls;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What only a virtual clock can show. The other scenarios run in each framework. */
class LeaderMethodsTest implements LeaderMethods.Host {
    @AutoClose
    private final ElectionScene scene = new ElectionScene();

    private final RunningCalls calls = new RunningCalls(scene.time);
    private final CompletableFuture<Leadership> started = new CompletableFuture<>();
    private final CompletableFuture<Boolean> finish = new CompletableFuture<>();

    @Override
    public void publish(Object event) {}

    @Override
    public void runHolding(Leadership lead, Election.Body method) throws Exception {
        method.lead(lead);
    }

    void ignoreInterrupts(Leadership lead) {
        started.complete(lead);
        finish.join();
    }

    @Test
    void aMethodThatOutlastsTheShutdownKeepsItsLock() throws Exception {
        LeaderMethods methods = new LeaderMethods(calls, this);
        methods.add(
                scene.client().election("outbox"),
                this,
                LeaderMethodsTest.class.getDeclaredMethod("ignoreInterrupts", Leadership.class));
        methods.join();
        await("the method runs", started::isDone);
        Candidate next = scene.client().election("outbox").join("next");

        calls.stop(Duration.ZERO);
        scene.pass(ElectionScene.LEASE.multipliedBy(3));

        assertThat(started.join().hold().isValid()).isTrue();
        assertThat(next.leadership()).isEmpty();
        assertThat(calls.isIdle()).isFalse();
        finish.complete(true);
        await("the next one leads", () -> {
            scene.time.advance(Duration.ofMillis(1));
            return next.leadership().isPresent() && calls.isIdle();
        });
    }
}
