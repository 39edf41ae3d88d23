package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.JobInfo;
import io.locker.api.JobState;
import io.locker.spring.JobCluster.Instance;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A job whose work starts with a subscription. */
@Tag("ci")
class LockedJobReactiveTest {
    @AutoClose
    private final JobCluster cluster = new JobCluster();

    /** Work that lasts until the test ends it. */
    static final class Export {
        final AtomicInteger starts = new AtomicInteger();
        final CompletableFuture<String> result = new CompletableFuture<>();

        Mono<String> run() {
            return Mono.fromFuture(result).doOnSubscribe(subscription -> starts.incrementAndGet());
        }
    }

    abstract static class Exporter {
        @Autowired
        Export export = new Export();
    }

    static class WithMono extends Exporter {
        @Scheduled(cron = "@hourly")
        @LockedJob("export")
        Mono<String> export() {
            return export.run();
        }
    }

    static class WithFlux extends Exporter {
        @Scheduled(fixedRateString = "PT1H")
        @LockedJob("export")
        Flux<String> export() {
            return export.run().flux().concatWithValues("more");
        }
    }

    @EnableTransactionManagement
    static class InTransaction extends Exporter {
        @Scheduled(cron = "@hourly")
        @LockedJob("export")
        @Transactional
        public Mono<String> export() {
            return export.run();
        }
    }

    static class WithHold extends Exporter {
        private final CurrentHolds current;

        WithHold(CurrentHolds current) {
            this.current = current;
        }

        @Scheduled(cron = "@hourly")
        @LockedJob("export")
        Mono<String> export() {
            current.get("export").check();
            return export.run();
        }
    }

    static class Transactions {
        @Bean
        ManualTransactions transactionManager() {
            return new ManualTransactions();
        }
    }

    private Instance start(Class<?> bean) {
        return cluster.start(Export.class, Transactions.class, bean);
    }

    private static Export exportOf(Instance instance) {
        return instance.context().getBean(Export.class);
    }

    private void awaitEnd(JobState... runs) {
        Await.until("the run has ended", () -> !cluster.locks.isLocked("export") && states().equals(List.of(runs)));
    }

    private List<JobState> states() {
        return cluster.inspect("export").runs().stream().map(JobInfo.Run::state).toList();
    }

    @ParameterizedTest
    @ValueSource(classes = {WithMono.class, WithFlux.class, WithHold.class})
    void eachTickRunsOnceAndLeavesTheSchedulersThreadFree(Class<?> bean) {
        Instance first = start(bean);
        Instance second = start(bean);
        assertThat(states()).isEmpty();

        first.scheduler().tick();
        assertThat(states()).containsExactly(JobState.RUNNING);
        exportOf(first).result.complete("done");
        awaitEnd(JobState.SUCCEEDED);
        second.scheduler().tick();
        assertThat(exportOf(second).starts).hasValue(0);

        cluster.locks.advance(Duration.ofHours(1));
        exportOf(second).result.completeExceptionally(new ArithmeticException());
        second.scheduler().tick();
        awaitEnd(JobState.FAILED, JobState.SUCCEEDED);
        assertThat(exportOf(first).starts).hasValue(1);
    }

    @Test
    void theRunEndsAfterItsCommit() {
        Instance instance = start(InTransaction.class);
        ManualTransactions transactions = instance.context().getBean(ManualTransactions.class);
        CompletableFuture<Void> commit = transactions.delay("commit");
        exportOf(instance).result.complete("done");
        instance.scheduler().tick();
        Await.until("the commit has begun", () -> transactions.steps().contains("commit"));
        assertThat(states()).containsExactly(JobState.RUNNING);
        commit.complete(null);
        awaitEnd(JobState.SUCCEEDED);
    }

    @Test
    void aLossCancelsTheWorkAndRollsItBack() {
        Instance instance = start(InTransaction.class);
        instance.scheduler().tick();
        Await.until("the work has begun", () -> exportOf(instance).starts.get() == 1);
        cluster.locks.breakLock("export");
        awaitEnd(JobState.FAILED);
        assertThat(exportOf(instance).result).isCancelled();
        assertThat(instance.context().getBean(ManualTransactions.class).steps()).containsExactly("begin", "rollback");
    }

    @Test
    void theShutdownLetsTheRunFinish() {
        Instance instance = start(WithMono.class);
        Export export = exportOf(instance);
        instance.scheduler().tick();
        CompletableFuture<Void> closed =
                CompletableFuture.runAsync(instance.context()::close, task -> new Thread(task).start());
        Await.until("the shutdown has begun", instance.context()::isClosed);
        Await.letPass(Duration.ofMillis(200));
        assertThat(closed).isNotDone();
        assertThat(export.result.complete("done")).isTrue();
        closed.join();
        assertThat(states()).containsExactly(JobState.SUCCEEDED);
    }

    @Test
    void aDirectCallIsRecordedAndUsesUpNoTick() {
        Instance instance = start(WithMono.class);
        exportOf(instance).result.complete("done");
        assertThat(instance.context().getBean(WithMono.class).export().block()).isEqualTo("done");
        awaitEnd(JobState.SUCCEEDED);
        instance.scheduler().tick();
        awaitEnd(JobState.SUCCEEDED, JobState.SUCCEEDED);
    }
}
