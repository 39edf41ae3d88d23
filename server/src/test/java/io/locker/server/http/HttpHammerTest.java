package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.FencingToken;
import io.locker.server.OneAtATime;
import io.locker.server.http.HttpClients.Answer;
import io.locker.server.http.HttpClients.Client;
import io.locker.testkit.Await;
import io.locker.testkit.check.MutualExclusion;
import io.locker.testkit.check.ResourceAccess;
import io.locker.testkit.resource.MemoryFencedResource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Many clients acquire and release at random; the resource checks that there are never two holders at once. */
@OneAtATime
@Timeout(120)
@Tag("ci")
class HttpHammerTest {
    private static final int CLIENTS = 12;
    private static final int ROUNDS = 60;

    /** More waits time out on a slow machine, so the clients continue until they have had more grants than this. */
    private static final int FEW_GRANTS = CLIENTS * ROUNDS / 4;

    private final MemoryFencedResource register = new MemoryFencedResource();
    private final AtomicInteger grants = new AtomicInteger();

    @Test
    void thereAreNeverTwoHoldersAndTokensIncrease(@TempDir Path root) throws Exception {
        long seed = Long.getLong("hammer.seed", System.nanoTime());
        System.out.println("HttpHammerTest seed=" + seed + " (replay with -Dhammer.seed=" + seed + ")");
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try (HttpCluster scene = HttpCluster.alone(root)) {
            Client client = scene.client();
            List<CompletableFuture<Void>> all = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                Random random = new Random(seed + i);
                String who = "client-" + i;
                all.add(CompletableFuture.runAsync(() -> work(client, who, random), threads));
            }
            for (CompletableFuture<Void> each : all) {
                Await.get(each, Duration.ofSeconds(100));
            }
            assertThat(client.get("/v1/locks/hammer").json().path("free").asBoolean())
                    .isTrue();
            assertThat(client.get("/v1/locks/hammer").json().path("waiting").asInt())
                    .isZero();
        } finally {
            threads.shutdownNow();
        }
        List<ResourceAccess> accesses = register.accesses();
        assertThat(grants.get()).isGreaterThan(FEW_GRANTS);
        assertThat(accesses).hasSize(2 * grants.get());
        assertThat(MutualExclusion.withoutOverlap(accesses)).isEmpty();
        assertThat(MutualExclusion.atResource(accesses)).isEmpty();
    }

    private void work(Client client, String who, Random random) {
        for (int round = 0; round < ROUNDS || grants.get() <= FEW_GRANTS; round++) {
            String request = "{\"requestId\":\"" + who + "-" + round + "\",\"ttl\":\"1m\",\"wait\":\""
                    + (random.nextInt(4) == 0 ? 0 : random.nextInt(400)) + "ms\"}";
            List<CompletableFuture<Answer>> copies = new ArrayList<>();
            for (int copy = random.nextInt(4) == 0 ? 2 : 1; copy > 0; copy--) {
                copies.add(client.postLater("/v1/locks/hammer/acquire", request));
            }
            Answer held = null;
            for (CompletableFuture<Answer> copy : copies) {
                Answer answer = copy.join().with(200, 409);
                held = answer.status() == 200 ? answer : held;
            }
            if (held != null) {
                grants.incrementAndGet();
                use(client, who, held, random);
            }
        }
    }

    private void use(Client client, String who, Answer held, Random random) {
        FencingToken token = new FencingToken(held.token());
        assertThat(register.access(token, who, ResourceAccess.Kind.ENTER)).isTrue();
        if (random.nextInt(5) == 0) {
            client.renew("hammer", held).with(200);
        }
        assertThat(register.access(token, who, ResourceAccess.Kind.LEAVE)).isTrue();
        for (int copy = random.nextInt(4) == 0 ? 2 : 1; copy > 0; copy--) {
            client.release("hammer", held).with(200);
        }
    }
}
