package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.server.engine.ClientConnection;
import io.locker.server.engine.MessageSink;
import io.locker.server.http.HttpClients.Client;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpHeaders;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that one client cannot harm others. */
@Timeout(180)
@Tag("ci")
class HttpLimitsTest {
    /** The value for timeouts that a test does not examine; longer than any wait in the test. */
    private static final Duration NEVER = Duration.ofMinutes(5);

    private static final HttpClients.Answer NO_ANSWER =
            new HttpClients.Answer(0, HttpHeaders.of(Map.of(), (name, value) -> true), "");

    @TempDir
    Path root;

    @SuppressWarnings("NullAway.Init") // each test starts it
    private HttpCluster scene;

    private void start() {
        start(NEVER, NEVER);
    }

    private void start(Duration requestTimeout, Duration idleTimeout) {
        HttpLimits usual = HttpLimits.defaults();
        HttpLimits limits = new HttpLimits(
                usual.sizes(),
                new HttpLimits.Counts(20, 4, 2),
                new HttpLimits.Patience(requestTimeout, idleTimeout, Duration.ofMillis(500), 64 << 10),
                usual.serving());
        scene = new HttpCluster(root, 1, limits);
    }

    @AfterEach
    void stop() {
        scene.close();
    }

    private RawConnection connect() throws Exception {
        return new RawConnection(scene.port(0));
    }

    private void serves() {
        String session = post("/v1/locks/served/acquire", "{}").with(200).text("session");
        post("/v1/locks/served/release", "{\"session\":\"" + session + "\"}").with(200);
    }

    /** Sends a request, retrying while the connection limit is reached or a short timeout also hits this client. */
    private HttpClients.Answer post(String path, String json) {
        HttpClients.Answer[] answer = {NO_ANSWER};
        Await.until("the node takes a request", () -> {
            try {
                answer[0] = scene.client().post(path, json);
                return answer[0].status() != 408;
            } catch (UncheckedIOException e) {
                return false;
            }
        });
        return answer[0];
    }

    @Test
    void aClientThatSendsSlowlyIsDisconnected() throws Exception {
        start(Duration.ofMillis(400), NEVER);
        try (RawConnection head = connect();
                RawConnection body = connect()) {
            head.write("GET /v1/loc");
            body.write("POST /v1/sessions HTTP/1.1\r\nContent-Length: 100\r\n\r\n{");
            Await.until("both are told", () -> {
                trickle(head);
                return head.read().contains(" 408 ") && body.read().contains(" 408 ");
            });
            head.awaitEnd();
            body.awaitEnd();
        }
        serves();
    }

    private static void trickle(RawConnection to) {
        try {
            to.write("k");
        } catch (IOException e) {
            // the server has closed the connection
        }
    }

    @Test
    void anIdleClientIsDisconnected() throws Exception {
        start(NEVER, Duration.ofMillis(800));
        try (RawConnection silent = connect();
                RawConnection after = connect()) {
            after.get("/healthz");
            after.awaitText("200 OK");
            silent.awaitEnd();
            after.awaitEnd();
        }
        serves();
    }

    @Test
    void aNodeAtItsLimitAnswersProbesAndRefusesOtherRequests() throws Exception {
        start();
        List<String> logged = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(ConnectionAdmission.class.getName());
        logger.setFilter(entry -> logged.add(entry.getMessage()));
        List<RawConnection> many = new ArrayList<>();
        try {
            for (int i = 0; i < 20; i++) {
                many.add(connect());
                many.get(i).get("/healthz");
                many.get(i).awaitText("200 OK");
            }
            for (String path : List.of("/v1/locks/a", "/readyz", "/livez/../v1/locks")) {
                assertThat(responseBeyondTheLimit(path)).as(path).isEmpty();
            }
            Await.until("the node warns", () -> logged.stream().anyMatch(line -> line.contains("limit=20 ")));
            for (int i = 0; i <= ConnectionAdmission.RESERVE; i++) {
                many.add(connect());
            }
            for (String path : List.of("/livez", "/healthz", "/metrics")) {
                Await.until(
                        path + " is answered",
                        () -> responseBeyondTheLimit(path).startsWith("HTTP/1.1 200"));
            }
            Await.until(
                    "the limit holds", () -> responseBeyondTheLimit("/metrics").contains("_http_connections 20\n"));
            many.get(many.size() - 1).awaitEnd();
        } finally {
            logger.setFilter(null);
            for (RawConnection each : many) {
                each.close();
            }
        }
        serves();
    }

    /** Sends a request with a second one behind it, which the node must never answer. */
    private String responseBeyondTheLimit(String path) {
        try (RawConnection raw = new RawConnection(scene.port(0))) {
            raw.write("GET " + path
                    + " HTTP/1.1\r\nHost: test\r\n\r\nGET /v1/locks/behind HTTP/1.1\r\nHost: test\r\n\r\n");
            raw.awaitEnd();
            assertThat(raw.read()).doesNotContain("\"behind\"");
            return raw.read();
        } catch (IOException closed) {
            return "";
        }
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws Exception {
        start();
        StringBuilder many = new StringBuilder();
        for (int i = 0; i < 30; i++) {
            many.append("GET /v1/locks/in-order-").append(i).append(" HTTP/1.1\r\nHost: test\r\n\r\n");
        }
        try (RawConnection raw = connect()) {
            raw.write(many.toString());
            raw.awaitText("in-order-29");
            int before = -1;
            for (int i = 0; i < 30; i++) {
                int at = raw.read().indexOf("\"in-order-" + i + "\"");
                assertThat(at).isGreaterThan(before);
                before = at;
            }
        }
    }

    @Test
    void aClientThatDoesNotReadResponsesIsDisconnected() throws Exception {
        start();
        try (RawConnection raw = connect()) {
            String many = "GET /openapi.json HTTP/1.1\r\nHost: test\r\n\r\n".repeat(50);
            Await.until("it is cut off", () -> {
                try {
                    raw.write(many);
                    return false;
                } catch (IOException e) {
                    return true;
                }
            });
        }
        serves();
    }

    @Test
    void aClientThatDoesNotReadEventsIsDisconnected() throws Exception {
        start();
        String session = scene.client()
                .post("/v1/sessions", "{\"ttl\":\"1h\"}")
                .with(201)
                .text("session");
        try (RawConnection slow = connect()) {
            slow.get("/v1/sessions/" + session + "/events");
            slow.awaitText("text/event-stream");
            assertThat(metric("locker_http_streams")).isEqualTo(1);
            tellMuch(session);
            Await.until("it is cut off", () -> metric("locker_http_streams") == 0);
        }
        serves();
    }

    @Test
    void streamsAreBounded() throws Exception {
        start();
        try (RawConnection one = connect();
                RawConnection two = connect();
                RawConnection three = connect()) {
            for (RawConnection each : List.of(one, two)) {
                each.get("/v1/locks/a/events");
                each.awaitText("event: lock");
            }
            three.get("/v1/locks/a/events");
            three.awaitText(" 429 ");
        }
    }

    @Test
    void streamsOfSessionsAreBounded() throws Exception {
        start();
        String session = scene.client().post("/v1/sessions", "{}").with(201).text("session");
        String events = "/v1/sessions/" + session + "/events";
        try (RawConnection one = connect();
                RawConnection two = connect();
                RawConnection three = connect()) {
            for (RawConnection each : List.of(one, two)) {
                each.get(events);
                each.awaitText("text/event-stream");
            }
            three.get(events);
            three.get("/v1/locks/behind");
            three.awaitText(" 429 ");
            three.awaitText("\"behind\"");
        }
    }

    @Test
    void aFloodOfRequestsIsAnswered() throws Exception {
        start(NEVER, Duration.ofMillis(800));
        Client client = scene.client();
        List<CompletableFuture<HttpClients.Answer>> flood = new ArrayList<>();
        for (int i = 0; i < 15; i++) {
            for (int j = 0; j < 40; j++) {
                CompletableFuture<HttpClients.Answer> answer = client.postLater("/v1/locks/flood/acquire", "{}");
                flood.add(answer.exceptionally(refused -> NO_ANSWER));
            }
        }
        int answered = 0;
        for (CompletableFuture<HttpClients.Answer> each : flood) {
            int status = Await.get(each, Duration.ofSeconds(30)).status();
            assertThat(status).isIn(0, 200, 409);
            answered += status == 0 ? 0 : 1;
        }
        if (answered == 0) {
            throw new Await.OutOfTime("No admitted connection sent its request before the node closed it.", null);
        }
        serves();
    }

    private int metric(String name) {
        return scene.client()
                .get("/metrics")
                .with(200)
                .body()
                .lines()
                .filter(connection -> connection.startsWith(name + " "))
                .mapToInt(connection -> Integer.parseInt(connection.substring(name.length() + 1)))
                .sum();
    }

    /** Causes many events in a session at once, through a separate connection. */
    private void tellMuch(String session) {
        AtomicInteger answers = new AtomicInteger();
        ClientConnection connection = scene.nodes().get(0).connect(new Counting(answers));
        String reason = "r".repeat(1_000);
        LockName name = new LockName("n".repeat(255));
        int rounds = 8_000;
        for (int i = 1; i <= rounds; i++) {
            RequestId request = new RequestId(session, i, i - 1);
            Claim claim = Claim.of(new ClaimId(session, i), Demand.exclusive(), ClaimOrigin.NONE);
            connection.send(List.of(
                    new ServiceCall.ExecuteCommand(2L * i, new Command.Acquire(request, name, claim, true)),
                    new ServiceCall.ExecuteCommand(2L * i + 1, new Command.BreakHolds(name, "test", reason, 0))));
            int asked = i;
            Await.until("it does not fall behind", () -> 2 * asked - answers.get() < 2_000);
        }
        Await.until("all happened", () -> answers.get() == 2 * rounds);
        connection.close();
    }

    /** Counts answers. */
    private record Counting(AtomicInteger answers) implements MessageSink {
        @Override
        public void deliver(List<ServiceMessage> messages) {
            answers.addAndGet(messages.size());
        }

        @Override
        public long unsentBytes() {
            return 0;
        }

        @Override
        public void end(BackendUnavailableException why, Optional<String> leader) {
            throw new IllegalStateException(why);
        }
    }
}
