package io.locker.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.failure.RetryPolicy;
import io.locker.kubernetes.ScriptedApiServer.Reply;
import io.locker.kubernetes.ScriptedApiServer.Request;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.ChangeFeed;
import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The store on a server that fails. Its clock stands still, so no call runs out of time unless the test says so. */
final class LeaseStoreFailureTest {
    /** Too short for the pause before a retry, so each call makes one attempt. */
    private static final Duration TIMEOUT = Duration.ofMillis(20);

    private static final Put WRITE = new Put("lkey", "uid/7", "value", Set.of());

    private final ScriptedApiServer server = new ScriptedApiServer();
    private final VirtualTime time = new VirtualTime();
    private final List<LeaseStore> stores = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void writeToken() throws IOException {
        Files.writeString(folder.resolve("token"), "first");
    }

    @AfterEach
    void close() {
        stores.forEach(LeaseStore::close);
        server.close();
    }

    private LeaseStore open(OpenRequest request) {
        LeaseStore store = LeaseStore.of(request);
        stores.add(store);
        return store;
    }

    private LeaseStore open(String address, TimeSource clock) {
        return open(KubernetesTestStore.request(address + "&tokenFile=" + folder.resolve("token"), clock));
    }

    private LeaseStore open() {
        return open(server.address(), time);
    }

    private static CompletableFuture<RuntimeException> failureOf(Runnable call) {
        return CompletableFuture.supplyAsync(() -> catchRuntimeException(call::run), task -> new Thread(task).start());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | <html>                                | OutcomeUnknown     | true  | not usable
            307 | moved                                 | BackendUnavailable | false | status=307
            401 | {}                                    | NotPermitted       | false | does not accept the token
            403 | {"message":"User cannot update it"}   | NotPermitted       | false | verb=update
            403 | {"message":"exceeded quota"}          | BackendUnavailable | false | detail=exceeded quota
            404 | default backend                       | BackendUnavailable | false | status=404
            404 | {"details":{"kind":"namespaces"}}     | BackendUnavailable | false | namespace does not exist
            409 | {"details":{"kind":"resourcequotas"}} | BackendUnavailable | true  | another attempt
            429 | slow down                             | BackendUnavailable | true  | overloaded
            500 | {"message":"request timed out"}       | OutcomeUnknown     | true  | request timed out
            504 | {}                                    | OutcomeUnknown     | true  | status=504
            """)
    void aFailedWriteSaysWhatIsKnownAndIsNotResent(int status, String body, String type, boolean passes, String text) {
        server.answer(request -> new Reply(status, body));

        RuntimeException failure = catchRuntimeException(() -> open().put(WRITE, TIMEOUT));

        assertThat(failure.getClass().getSimpleName()).isEqualTo(type + "Exception");
        assertThat(RetryPolicy.mayPass(failure)).isEqualTo(passes);
        assertThat(((LockException) failure).isLoginRefused()).isEqualTo(status == 401);
        assertThat(failure).hasMessageContaining(text).hasMessageNotContaining("first");
        assertThat(server.requests())
                .filteredOn(request -> !request.uri().equals("/readyz"))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"200, <html>", "200, {}", "404, default backend", "503, {}"})
    void anUnusableResponseFailsAReadAListingOrADelete(int status, String body) {
        server.answer(request -> new Reply(status, body));
        LeaseStore store = open();

        assertThatThrownBy(() -> store.get("lkey", TIMEOUT)).isInstanceOf(BackendUnavailableException.class);
        assertThatThrownBy(() -> store.list("l", "", 1, TIMEOUT)).isInstanceOf(BackendUnavailableException.class);
        assertThatThrownBy(() -> store.delete("lkey", "uid/7", TIMEOUT)).hasMessageContaining("status=" + status);
    }

    @Test
    void aWriteOnAReusedConnectionThatBreaksIsNotResent() {
        LeaseStore store = open();
        assertThat(store.get("lkey", TIMEOUT)).isEmpty();
        server.answer(request -> Reply.HANG_UP);

        assertThatThrownBy(() -> store.put(WRITE, TIMEOUT)).isInstanceOf(OutcomeUnknownException.class);

        assertThat(server.requests()).extracting(Request::method).containsExactly("GET", "PUT");
    }

    @Test
    void aHeartbeatDoesNotWaitBehindWritesThatHang() throws ExecutionException {
        server.answer(request -> request.uri().contains("locker-s-") ? Reply.ABSENT : Reply.SILENCE);
        LeaseStore store = open();
        List<CompletableFuture<RuntimeException>> sent = Stream.generate(
                        () -> failureOf(() -> store.put(WRITE, TIMEOUT)))
                .limit(4)
                .toList();
        Await.until("all connections are busy", () -> server.requests().size() == 4);

        assertThat(store.put(new Put("s1", "uid/7", "beat", Set.of()), TIMEOUT)).isEmpty();

        time.advance(TIMEOUT);
        for (CompletableFuture<RuntimeException> write : sent) {
            assertThat(Await.get(write)).isInstanceOf(OutcomeUnknownException.class);
        }
    }

    /** Otherwise short timeouts would break each connection in turn, and no call would succeed. */
    @Test
    void aCallThatTimesOutDoesNotCloseItsConnection() throws ExecutionException {
        CompletableFuture<Reply> late = new CompletableFuture<>();
        server.answer(request -> late.join());
        LeaseStore store = open();
        try {
            CompletableFuture<RuntimeException> sent = failureOf(() -> store.put(WRITE, TIMEOUT));
            Await.until("the write has arrived", () -> server.requests().size() == 1);
            time.advance(TIMEOUT);
            Await.until("the caller gives up", () -> {
                time.advance(Duration.ZERO); // the caller may have set its timer only now
                return sent.isDone();
            });
            assertThat(Await.get(sent)).isInstanceOf(OutcomeUnknownException.class);
        } finally {
            late.complete(Reply.ABSENT);
        }
        Await.until(
                "the response has been read",
                () -> store.clock().orElseThrow().lastReading().isPresent());

        assertThat(store.put(WRITE, TIMEOUT)).isEmpty();
        assertThat(server.requests()).hasSize(2).containsOnly(server.requests().get(0));
    }

    @ParameterizedTest
    @CsvSource({"429, PUT", "429, GET", "500, GET", "503, GET"})
    void aRoutineErrorIsRetried(int status, String method) {
        server.answer(request -> server.requests().size() == 1 ? new Reply(status, "{}", "0") : Reply.ABSENT);
        LeaseStore store = open(server.address(), TimeSource.system());

        assertThat((method.equals("PUT") ? store.put(WRITE, Await.EVENTUALLY) : store.get("lkey", Await.EVENTUALLY))
                        .isEmpty())
                .isTrue();
        assertThat(server.requests()).extracting(Request::method).containsExactly(method, method);
    }

    @Test
    void aWriteWithAnUnknownOutcomeIsNotRetriedDespiteRetryAfter() {
        server.answer(request -> new Reply(503, "{}", "0"));

        assertThatThrownBy(() -> open(server.address(), TimeSource.system()).put(WRITE, Await.EVENTUALLY))
                .isInstanceOf(OutcomeUnknownException.class);
        assertThat(server.requests()).hasSize(1);
    }

    @Test
    void aScanContinuesAfterItsCursorHasExpired() {
        server.answer(request -> new Reply(410, "{\"kind\":\"Status\",\"metadata\":{\"continue\":\"new\"}}"));

        assertThat(open().scan("l", "old", 10, TIMEOUT).cursor()).isEqualTo("new");
    }

    @Test
    void doctorContinuesIfItMayNotQueryItsPermissions() {
        server.answer(request -> new Reply(403, "{\"message\":\"User cannot get resource\"}"));

        Examination examination = Examination.of(
                new KubernetesBackendProvider(), server.address() + "&tokenFile=" + folder.resolve("token"));

        assertThat(examination.checks(Status.NOT_CHECKED)).contains(Check.RIGHTS, Check.VERSION);
        assertThat(examination.findings()).singleElement().asString().contains("verb=get");
    }

    @Test
    void theClientSendsNothingUntilRetryAfter() {
        server.answer(request -> new Reply(429, "", "5"));
        LeaseStore store = open();
        assertThatThrownBy(() -> store.get("lkey", TIMEOUT)).hasMessageContaining("status=429");
        server.answer(request -> Reply.ABSENT);

        time.advance(Duration.ofSeconds(2));
        assertThatThrownBy(() -> store.put(WRITE, TIMEOUT))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("pause");
        assertThat(server.requests()).hasSize(1);

        time.advance(Duration.ofSeconds(3));
        assertThat(store.get("lkey", TIMEOUT)).isEmpty();
    }

    @Test
    void eachRequestCarriesTheTokenThatTheFileHasNow() throws IOException {
        LeaseStore store = open();
        store.get("lkey", TIMEOUT);
        Files.writeString(folder.resolve("token"), "second\n");
        store.get("lkey", TIMEOUT);

        assertThat(server.requests())
                .extracting(Request::authorization)
                .containsExactly("Bearer first", "Bearer second");
    }

    @Test
    void a401AfterARotationIsAnOutageAndOtherwiseARefusal() {
        AtomicInteger valid = new AtomicInteger();
        AtomicInteger supplied = new AtomicInteger();
        server.answer(request -> request.authorization().equals("Bearer " + valid) ? Reply.ABSENT : new Reply(401, ""));
        LeaseStore store = open(new OpenRequest(BackendUri.parse(server.address()), TIMEOUT, time, supplied::toString));
        store.get("lkey", TIMEOUT);

        valid.set(1);
        supplied.set(1);
        assertThatThrownBy(() -> store.get("lkey", TIMEOUT)).matches(e -> RetryPolicy.mayPass((RuntimeException) e));
        assertThat(store.get("lkey", TIMEOUT)).isEmpty();

        valid.set(2);
        for (int call = 0; call < 5; call++) {
            assertThatThrownBy(() -> store.get("lkey", TIMEOUT)).isInstanceOf(NotPermittedException.class);
        }
        assertThat(server.requests()).as("the refused token is sent once").hasSize(4);
    }

    @Test
    void a403AfterAnEarlierSuccessIsTreatedAsAnOutageAtFirst() {
        LeaseStore store = open();
        store.get("lkey", TIMEOUT);
        server.answer(request -> new Reply(403, "{\"message\":\"User cannot get resource\"}"));

        assertThat(catchRuntimeException(() -> store.get("lkey", TIMEOUT)))
                .matches(RetryPolicy::mayPass)
                .hasMessageStartingWith("The API server may be starting");
        time.advance(ApiErrors.STARTUP);
        assertThatThrownBy(() -> store.get("lkey", TIMEOUT))
                .isInstanceOf(NotPermittedException.class)
                .hasMessageStartingWith("The user lacks a verb");
    }

    @Test
    void aServerThatIsNotVerifiedGetsNoToken() throws IOException {
        Path config = Files.writeString(folder.resolve("config"), """
                current-context: c
                contexts: [{name: c, context: {cluster: k}}]
                clusters: [{name: k, cluster: {server: "https://127.0.0.1:%d", tls-server-name: other.invalid}}]
                """.formatted(server.port()));
        String otherName = "kubernetes:?kubeconfig=" + config + "&ca="
                + KubernetesLaunchConfig.certificate().certificate();
        String otherAuthority = "kubernetes://127.0.0.1:" + server.port() + "?prefix=a";

        for (String address : List.of(otherName, otherAuthority)) {
            assertThat(catchRuntimeException(() -> open(address, time).put(WRITE, TIMEOUT)))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("certificate is not trusted")
                    .matches(RetryPolicy::isRefusal);
        }
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void aWatchThatEndsWith410StartsAfreshAndReportsAGap() {
        String lease = """
                {"metadata":{"name":"%s","uid":"u","resourceVersion":"9",\
                "annotations":{"locker.io/key":"lkey","locker.io/value":"v"}}}\
                """.formatted(new LeaseLayout("shop", "locker").name("lkey"));
        Reply modified = new Reply(200, "{\"type\":\"MODIFIED\",\"object\":" + lease + "}\n");
        Queue<Reply> replies = new ConcurrentLinkedQueue<>(
                List.of(new Reply(200, "{\"type\":\"ERROR\",\"object\":{\"code\":410}}\n"), new Reply(410, "{}")));
        server.answer(request -> replies.isEmpty() ? modified : replies.remove());
        List<String> heard = new CopyOnWriteArrayList<>();

        open(server.address(), TimeSource.system())
                .changeFeed()
                .orElseThrow()
                .subscribe("me", new ChangeFeed.Listener() {
                    @Override
                    public void changed(String key) {
                        heard.add("no value");
                    }

                    @Override
                    public void written(VersionedStore.Item item) {
                        heard.add(item.key());
                    }

                    @Override
                    public void gap() {
                        heard.add("gap");
                    }
                });

        Await.until("the feed reports the write", () -> heard.contains("lkey"));
        assertThat(heard).containsSubsequence("gap", "lkey");
        assertThat(server.requests()).extracting(Request::uri).allMatch(uri -> uri.contains("resourceVersion=0&"));
    }
}
