package io.locker.merging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.LimitReachedException;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.WorkerOptions;
import io.locker.testkit.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallerContextTest extends MergingFixture {
    private static final InheritableThreadLocal<String> TENANT = new InheritableThreadLocal<>();

    private static String tenant() {
        return String.valueOf(TENANT.get());
    }

    @AfterEach
    void clearTenant() {
        TENANT.remove();
    }

    @Test
    void computationsWorkersAndCallbacksInheritNoThreadLocals() throws Exception {
        TENANT.set("alice");
        Locker client = client();
        CompletableFuture<String> callback =
                gatedPoint(client, "a").submitAsync("").thenApply(result -> tenant());
        gate.complete(true);
        Await.until("the callback has run", callback::isDone);

        assertThat(callback).isCompletedWithValue("null");
        assertThat(client.singleFlight("b").get(CallerContextTest::tenant)).isEqualTo("null");
        assertThat(client.mergePoint("c", MergeOptions.text(), batch -> batch.settleAll(tenant()))
                        .submit(""))
                .isEqualTo("null");
    }

    @Test
    void aComputationHasTheClassLoaderOfItsOwnCaller() throws Exception {
        Locker client = client();
        ClassLoader original = Thread.currentThread().getContextClassLoader();
        try {
            for (String name : List.of("alice", "bob", "carol")) {
                Thread.currentThread().setContextClassLoader(new ClassLoader(name, original) {});
                assertThat(client.singleFlight(name)
                                .get(() -> Thread.currentThread()
                                        .getContextClassLoader()
                                        .getName()))
                        .isEqualTo(name);
            }
        } finally {
            Thread.currentThread().setContextClassLoader(original);
        }
    }

    @Test
    void anExecutorPropagatesContextToComputationsButNotToBatches() throws Exception {
        Locker client = client(WorkerOptions.defaults().withExecutor(task -> new Thread(task, "supplied").start()));
        MergePoint<String, String> point = client.mergePoint(
                "m",
                MergeOptions.text(),
                batch -> batch.settleAll(Thread.currentThread().getName() + " " + tenant()));

        for (String name : List.of("alice", "bob")) {
            TENANT.set(name);
            assertThat(client.singleFlight("f").get(CallerContextTest::tenant)).isEqualTo(name);
            assertThat(point.submit("")).isEqualTo("supplied null");
        }
    }

    @Test
    void aRejectedTaskFailsItsCallerAndFreesTheName() throws Exception {
        Locker client = client(WorkerOptions.defaults().withExecutor(task -> {
            throw new RejectedExecutionException();
        }));

        assertThatThrownBy(() -> gatedPoint(client, "a").submit("")).isInstanceOf(LimitReachedException.class);
        assertThat(client().singleFlight("a").get(() -> "free")).isEqualTo("free");
    }

    @Test
    void nestedSingleFlightCallsDoNotStarveOnASingleThread() throws Exception {
        ExecutorService executor = Executors.newSingleThreadExecutor();
        try {
            Locker client =
                    client(WorkerOptions.defaults().withMaxConcurrency(1).withExecutor(executor));
            assertThat(Await.get(client.singleFlight("a")
                            .getAsync(() -> client.singleFlight("b").get(() -> "inner"))))
                    .isEqualTo("inner");
        } finally {
            executor.shutdown();
        }
    }
}
