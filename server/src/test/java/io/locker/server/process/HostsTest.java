package io.locker.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.server.OneAtATime;
import io.locker.server.process.ClientInstallation.Interpreters;
import io.locker.server.process.ClientProgram.Language;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the clients for Python and Node in the programs that people deploy them in.
 *
 * <p>Each request appends the next number and its token to "counter.txt" under a lock, and then gets its answer from a
 * query of the application's own. The request "/slow" creates the file "entered" under the lock, and waits for the file
 * "proceed".
 */
@OneAtATime
@Timeout(300)
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HostsTest {
    private static final int CALLERS = 6;
    private static final int INCREMENTS = 30;
    /** Longer than a closing client waits for the work under a hold. */
    private static final Duration SLOW_WORK = Duration.ofMillis(1_500);

    private static final String WEBPACK = """
            const [, webpack, file] = process.argv;
            const isModule = file.endsWith('.mjs');
            require(require('node:path').join(webpack, '../..'))({
                mode: 'production', target: 'node', entry: './site.mjs', experiments: { outputModule: isModule },
                output: { path: process.cwd(), filename: file, module: isModule },
            }, (error, stats) => require('node:assert').ok(!error && !stats.hasErrors(), `${error ?? stats}`));
            """;

    /** Twelve polls wait on the server, each for a lock of its own, before the holder releases. */
    private static final String TURNS = """
            const client = new (require('locker-client').Client)(process.env.LOCKER_URLS);
            const names = Array.from({ length: 12 }, (_, index) => `bun/${index}`);
            const options = { waitMillis: 30_000, ttlMillis: 600_000 };
            const state = async name => (await fetch(`${process.env.LOCKER_URLS}/v1/locks/${name}`)).json();
            Promise.all(names.map(name => client.acquire(name, options))).then(async holds => {
                const turns = Promise.all(names.map(name => client.withLock(name, () => {}, options)));
                for (const name of names) {
                    while (!(await state(name)).waiting) await new Promise(resume => setTimeout(resume, 10));
                }
                await Promise.all(holds.map(hold => hold.release()));
                console.log(`served ${(await turns).length}`);
            });
            """;

    private ClientInstallation installation;
    private TestCluster cluster;
    private int port;

    @BeforeAll
    void install(@TempDir Path directory, @TempDir Path data) throws IOException {
        installation = ClientInstallation.create(directory, Interpreters.ofSystem());
        for (String module : List.of("counter", "django_site", "starlette_site", "rq_site")) {
            installation.copy("clients/python/tests/hosts/" + module + ".py");
        }
        installation.copy("clients/node/test/site.mjs");
        installation.copy("clients/node/test/dependency.cjs");
        cluster = TestCluster.start(data, 1);
    }

    @AfterAll
    void stopCluster() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void resetFiles() throws IOException {
        port = TestCluster.freeAddress().httpPort();
        Files.writeString(file("counter.txt"), "");
        Files.deleteIfExists(file("entered"));
        Files.deleteIfExists(file("proceed"));
    }

    @Test
    void gunicornWithGeventAndPreloadKeepsAnExactCounter() throws Exception {
        gunicornKeepsAnExactCounter("--worker-class=gevent --preload");
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(
            strings = {
                "--worker-class=sync",
                "--worker-class=sync --preload",
                "--threads=4",
                "--threads=4 --preload",
                "--worker-class=gevent"
            })
    void gunicornKeepsAnExactCounter(String options) throws Exception {
        List<String> command = new ArrayList<>(List.of(python(), "-m", "gunicorn", "--bind=127.0.0.1:" + port));
        command.addAll(List.of(("--workers=2 --no-control-socket " + options + " django_site:app").split(" ", -1)));
        count(command);
    }

    @Test
    @Tag("slow")
    void greenletsTakeTurnsHoweverGeventHasPatched() {
        runBothTests(python(), "test_gevent.py");
    }

    @Test
    @Tag("slow")
    void greenletsTakeTurnsAndExitUnderEventlet() {
        runBothTests(ClientInstallation.provisionedProgram("eventlet", "bin/python3"), "test_eventlet.py");
    }

    private void runBothTests(String python, String file) {
        String tests = ClientInstallation.CHECKOUT + "/clients/python/tests";
        List<String> command = List.of(python, "-B", "-m", "unittest", "discover", "-s", tests, "-p", file);
        assertThat(command(command).run().requireSuccess())
                .contains("Ran 2 tests")
                .doesNotContain("skipped");
    }

    @Test
    @Tag("slow")
    void waitersOnBunLeaveConnectionsForOtherRequests() throws IOException {
        String bun = ClientInstallation.provisionedProgram("bun", "node_modules/@oven/bun-linux-x64/bin/bun");
        Files.writeString(file("turns.cjs"), TURNS);
        assertThat(command(List.of(bun, "turns.cjs"))
                        .environment("DO_NOT_TRACK", "1")
                        .run()
                        .requireSuccess())
                .contains("served 12");
    }

    @Test
    @Tag("slow")
    void uvicornKeepsAnExactCounter() throws Exception {
        String uvicorn = ClientInstallation.provisionedProgram("uvicorn", "bin/uvicorn");
        count(List.of(uvicorn, "--workers=2", "--host=127.0.0.1", "--port=" + port, "starlette_site:app"));
    }

    @Test
    @Tag("slow")
    void rqKeepsAnExactCounterAndLeavesNoSession() throws Exception {
        long sessions = cluster.table().sessions();
        String redis = Programs.need("redis", "redis-server").toString();
        count(List.of(python(), "rq_site.py", redis, Integer.toString(port)));
        Await.until("no job has left a session", () -> cluster.table().sessions() <= sessions);
    }

    @Test
    void nodesClusterKeepsAnExactCounter() throws Exception {
        countInNode("site.mjs", 2);
    }

    @Test
    void anEsModuleOfEsbuildKeepsAnExactCounter() throws Exception {
        countInBundleOfEsbuild("esm", "esbuild.mjs");
    }

    @Test
    @Tag("slow")
    void aCommonJsBundleOfEsbuildKeepsAnExactCounter() throws Exception {
        countInBundleOfEsbuild("cjs", "esbuild.cjs");
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"webpack.mjs", "webpack.cjs"})
    void aBundleOfWebpackKeepsAnExactCounter(String bundle) throws Exception {
        String webpack = ClientInstallation.provisionedProgram("webpack", "node_modules/webpack/bin/webpack.js");
        runNode("-e", WEBPACK, webpack, bundle);
        countInNode(bundle, 0);
    }

    private void countInBundleOfEsbuild(String format, String bundle) throws Exception {
        String esbuild = ClientInstallation.provisionedProgram("esbuild", "node_modules/.bin/esbuild");
        runNode(esbuild, "site.mjs", "--bundle", "--platform=node", "--format=" + format, "--outfile=" + bundle);
        countInNode(bundle, 0);
    }

    private void runNode(String... arguments) {
        installation.command(Language.NODE, List.of(arguments)).run().requireSuccess();
    }

    private void countInNode(String program, int workers) throws Exception {
        count(List.of(ScriptProcess.node(), program, Integer.toString(port), Integer.toString(workers)));
    }

    private static String python() {
        return ClientInstallation.provisionedProgram("gunicorn", "bin/python3");
    }

    private Path file(String name) {
        return installation.directory().resolve(name);
    }

    private TestProcess.Builder command(List<String> command) {
        return TestProcess.command(command)
                .directory(installation.directory())
                .environment("LOCKER_URLS", "http://" + cluster.address(0).http());
    }

    private void count(List<String> command) throws Exception {
        ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
        try (Locker java = Locker.open(cluster.uri());
                TestProcess host = command(command).start()) {
            Await.until("the host listens", () -> listens() || !host.isAlive());
            List<String> answers = new ArrayList<>();
            Callable<String> increment = () -> post("/");
            for (Future<String> answer : callers.invokeAll(Collections.nCopies(INCREMENTS, increment))) {
                assertThat(answer).as(host::out).succeedsWithin(Duration.ZERO);
                answers.add(answer.get().replaceFirst("(?s).*counter=([0-9]+).*", "$1"));
            }
            assertThat(answers).as(host::out).containsExactlyInAnyOrderElementsOf(numbers(INCREMENTS));

            Future<String> slow = callers.submit(() -> post("/slow"));
            terminateUnderSlowWork(host, java.lock("counter"));
            Await.until("the slow request has ended", slow::isDone);
        } finally {
            callers.shutdownNow();
        }
        List<String[]> journal = Files.readAllLines(file("counter.txt")).stream()
                .map(line -> line.split(" ", -1))
                .toList();
        assertThat(journal).map(line -> line[0]).isEqualTo(numbers(INCREMENTS + 1));
        assertThat(journal).map(line -> Long.valueOf(line[1])).isSorted().doesNotHaveDuplicates();
    }

    private void terminateUnderSlowWork(TestProcess host, DistributedLock lock) throws IOException {
        Await.until("the slow work has begun", () -> Files.exists(file("entered")));
        host.signal("TERM");
        Await.letPass(SLOW_WORK);
        assertThat(lock.inspect().isFree()).as("free under running work").isFalse();
        Files.createFile(file("proceed"));
        host.awaitEnd();
        assertThat(lock.inspect().isFree()).as(host::out).isTrue();
        assertThat(host.out()).doesNotContain("Error");
    }

    private static List<String> numbers(int last) {
        return IntStream.rangeClosed(1, last).mapToObj(Integer::toString).toList();
    }

    private boolean listens() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private String post(String path) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String request = "POST " + path + " HTTP/1.0\r\nHost: counter\r\nContent-Length: 0\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
