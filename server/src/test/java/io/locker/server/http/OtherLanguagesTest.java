package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.server.engine.InProcessService;
import io.locker.server.http.HttpClients.Answer;
import io.locker.server.process.FencedRegisterServer;
import io.locker.server.process.ScriptProcess;
import io.locker.testkit.Await;
import io.locker.testkit.check.MutualExclusion;
import io.locker.testkit.check.ResourceAccess;
import io.locker.testkit.resource.MemoryFencedResource;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests programs in other languages that share a lock. */
@Timeout(120)
@Tag("ci")
class OtherLanguagesTest {
    private static final String LOCK = "shared/by all";
    private static final String ESCAPED = "shared/by%20all";
    private static final int ROUNDS = 15;

    @TempDir
    Path root;

    private FencedRegisterServer resource;
    private MemoryFencedResource register;
    private HttpCluster scene;

    @BeforeEach
    void start() throws IOException {
        scene = HttpCluster.alone(root.resolve("nodes"));
        resource = new FencedRegisterServer();
        register = resource.register();
    }

    @AfterEach
    void stop() {
        resource.close();
        scene.close();
    }

    private ScriptProcess worker(String interpreter, String script, String name, String who) {
        return new ScriptProcess(
                root,
                interpreter,
                OtherLanguagesTest.class,
                script,
                List.of(scene.url(0), name, Integer.toString(ROUNDS), resource.url(), who));
    }

    @Test
    void curlNodeAndJavaTakeTurns() throws Exception {
        String node = ScriptProcess.node();
        Programs.need("curl", "curl");
        try (InProcessService service = new InProcessService(scene.nodes()::all);
                Locker locker = Locker.using(service, LockerOptions.defaults().withLease(Duration.ofSeconds(30)));
                ScriptProcess script = worker(node, "worker.mjs", LOCK, "node");
                ScriptProcess curl = worker("/bin/bash", "worker.sh", ESCAPED, "curl")) {
            for (int i = 0; i < ROUNDS; i++) {
                try (Hold hold = locker.lock(LOCK).acquire(AcquireOptions.within(Duration.ofSeconds(30)))) {
                    assertThat(register.access(hold.token(), "java", ResourceAccess.Kind.ENTER))
                            .isTrue();
                    Await.letPass(Duration.ofMillis(5));
                    assertThat(register.access(hold.token(), "java", ResourceAccess.Kind.LEAVE))
                            .isTrue();
                }
            }
            script.awaitSuccess(Duration.ofSeconds(60));
            curl.awaitSuccess(Duration.ofSeconds(60));
        }
        List<ResourceAccess> accesses = register.accesses();
        assertThat(accesses).hasSize(3 * 2 * ROUNDS);
        assertThat(MutualExclusion.withoutOverlap(accesses)).isEmpty();
        assertThat(MutualExclusion.atResource(accesses)).isEmpty();
    }

    @Test
    void aFrozenProgramLosesItsLeaseAndItsTokenIsRefused() {
        try (ScriptProcess keeper = new ScriptProcess(
                root,
                ScriptProcess.node(),
                OtherLanguagesTest.class,
                "keeper.mjs",
                List.of(scene.url(0), "frozen", "5s"))) {
            keeper.awaitText("held");
            long token = Long.parseLong(keeper.output().strip().split(" ", -1)[1]);
            assertThat(register.access(new FencingToken(token), "keeper", ResourceAccess.Kind.WRITE))
                    .isTrue();
            keeper.signal("STOP");
            Answer next = scene.client()
                    .post("/v1/locks/frozen/acquire", "{\"wait\":\"20s\",\"ttl\":\"1h\"}")
                    .with(200);
            assertThat(register.access(new FencingToken(next.token()), "next", ResourceAccess.Kind.WRITE))
                    .isTrue();
            keeper.signal("CONT");
            keeper.awaitText("lost 410 " + token);
            assertThat(register.access(new FencingToken(token), "keeper", ResourceAccess.Kind.WRITE))
                    .isFalse();
            assertThat(scene.client().renew("frozen", next).with(200).token()).isEqualTo(next.token());
        }
    }
}
