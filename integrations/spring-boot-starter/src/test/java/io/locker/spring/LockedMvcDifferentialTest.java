package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.test.TestLocker;
import io.locker.test.TestLockerConfiguration;
import io.locker.testkit.Await;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;

/** Sends each request to the same handlers with and without their locks, on Tomcat and on Jetty. */
@Tag("ci")
class LockedMvcDifferentialTest {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String REFUSED = "200 [" + IllegalStateException.class + "]";
    private static final Body JSON = new Body("POST", "application/json", "{\"paid\": \"\u00e9\"}", false);
    private static final Body POSTED_FORM = new Body("POST", FORM, "paid=4%32&note=a%20b", false);
    private static final List<Body> BODIES = List.of(
            JSON,
            POSTED_FORM,
            new Body("POST", FORM + ";charset=UTF-8", "id=7&paid=%C3%A9", true),
            new Body("POST", FORM, "paid=%zz&id=7", false),
            new Body("PUT", FORM, "paid=42&id=7", false),
            new Body("PATCH", "text/plain;charset=UTF-8", "\u00e9\r\nsecond", true),
            new Body("GET", "text/plain", "", false),
            new Body(
                    "POST",
                    "multipart/form-data; boundary=b",
                    "--b\r\nContent-Disposition: form-data; name=\"paid\"\r\n\r\n42\r\n--b--\r\n",
                    false));

    private static final Map<String, ServletContainer> CONTAINERS = new HashMap<>();
    private static final List<AnnotationConfigWebApplicationContext> CONTEXTS = new ArrayList<>();

    /** The threads that are serving a request with {@code stalled} in its path. */
    private static final Set<Thread> STALLED = ConcurrentHashMap.newKeySet();

    private record Body(String method, String type, String content, boolean chunked) {
        byte[] requestTo(String path) {
            int length = content.getBytes(StandardCharsets.UTF_8).length;
            String rest = chunked
                    ? "Transfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(length) + "\r\n" + content
                            + "\r\n0\r\n\r\n"
                    : "Content-Length: " + length + "\r\n\r\n" + content;
            return (method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Type: " + type
                            + "\r\n" + rest)
                    .getBytes(StandardCharsets.UTF_8);
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        for (boolean locked : List.of(false, true)) {
            String suffix = locked ? "" : " without locks";
            CONTAINERS.put("Tomcat" + suffix, ServletContainer.tomcat(newServlet(locked), directory));
            CONTAINERS.put("Jetty" + suffix, ServletContainer.jetty(newServlet(locked), directory));
        }
    }

    @SuppressWarnings("serial") // serializable only by inheritance
    private static DispatcherServlet newServlet(boolean locked) {
        var context = new AnnotationConfigWebApplicationContext();
        context.register(
                TestLockerConfiguration.class,
                WebhookApplication.class,
                WebhookApplication.WithoutModel.class,
                WebhookApplication.WithModel.class,
                WebhookApplication.WithSideEffect.class,
                WebhookApplication.WithModelFromRequest.class);
        if (locked) {
            context.register(LockerAutoConfiguration.class);
        }
        CONTEXTS.add(context);
        return new DispatcherServlet(context) {
            @Override
            protected void doDispatch(HttpServletRequest request, HttpServletResponse response) throws Exception {
                if (request.getRequestURI().contains("stalled")) {
                    STALLED.add(Thread.currentThread());
                }
                super.doDispatch(request, response);
            }
        };
    }

    @AfterAll
    static void stop() throws Exception {
        CONTEXTS.forEach(AnnotationConfigWebApplicationContext::close);
        for (ServletContainer container : CONTAINERS.values()) {
            container.server().close();
        }
    }

    private static Socket connect(String container) throws IOException {
        return new Socket(
                InetAddress.getLoopbackAddress(),
                Objects.requireNonNull(CONTAINERS.get(container)).port());
    }

    /** Returns the status and the body. */
    private static String answer(Socket socket) throws IOException {
        String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        return response.substring(9, 13) + response.substring(response.indexOf("\r\n\r\n") + 4);
    }

    private static String send(String container, String path, Body body) throws IOException {
        try (Socket socket = connect(container)) {
            socket.getOutputStream().write(body.requestTo(path));
            return answer(socket);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Tomcat", "Jetty"})
    void aHandlerGetsTheSameRequestWithAndWithoutItsLock(String container) throws IOException {
        List<String> differences = new ArrayList<>();
        for (String handler : WebhookApplication.HANDLERS) {
            List<String> answers = new ArrayList<>();
            for (String path : pathsOf(handler)) {
                for (Body body : BODIES) {
                    String plain = send(container + " without locks", path, body);
                    String locked = send(container, path, body);
                    answers.add(plain);
                    // An id in both the query and the form gives another name after binding.
                    // So does one in a form that Jetty 12.1 parses although the handler has taken its stream.
                    boolean renamed = plain.startsWith("200 [7,7")
                            || (container.equals("Jetty") && handler.equals("stream") && plain.startsWith("200 [, 7"));
                    boolean refused = renamed && locked.startsWith(REFUSED);
                    if (!locked.equals(plain) && !refused) {
                        differences.add(path + " " + body + ": " + locked + " instead of " + plain);
                    }
                }
            }
            assertThat(answers).as(handler).anyMatch(text -> text.startsWith("200") && !text.contains("Exception"));
        }
        assertThat(differences).isEmpty();
    }

    private static List<String> pathsOf(String handler) {
        Stream<String> paths = Stream.of("/bare/", "/model/", "/inspecting/")
                .flatMap(controller ->
                        Stream.of("", "?id=7", "?source=shop").map(query -> controller + handler + "/7" + query));
        // The next test has the one handler whose resolvers change their order.
        return Stream.concat(
                        paths, handler.equals("chained") ? Stream.empty() : Stream.of("/preparing/" + handler + "/7"))
                .toList();
    }

    @Test
    void anOvertakenResolverCatchesUpWhenItsAttributeIsMissed() throws IOException {
        assertThat(send("Tomcat", "/preparing/chained/7", JSON)).endsWith(", 13] resolved=prepared;length;stream;");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Tomcat", "Jetty"})
    void theLockPrecedesEditorsConvertersAndResolvers(String container) throws IOException {
        assertThat(send(container, "/bare/heldInBinding/7?probe=x", JSON)).startsWith("200 [true]");
        assertThat(send(container, "/model/heldInBinding/7?probe=x", JSON)).startsWith("200 [true]");
        assertThat(send(container, "/bare/heldInConverter/7", JSON)).startsWith("200 [true]");
        assertThat(send(container, "/bare/heldInResolver/7?id=7", JSON)).isEqualTo("200 [true] resolved=ticket;held;");
        assertThat(send(container + " without locks", "/bare/heldInConverter/7", JSON))
                .startsWith("200 [false]");
    }

    @Test
    void noResolverOvertakesAMethodThatHasOnlySideEffects() throws IOException {
        assertThat(send("Tomcat", "/preparing/heldInResolver/7?id=7", JSON))
                .isEqualTo("200 [true] resolved=prepared;ticket;held;");
    }

    @Test
    void eachRequestFailsIfTheModelChangesTheName() throws IOException {
        assertThat(send("Tomcat", "/model/fromModel/7", JSON)).startsWith(REFUSED);
        assertThat(send("Tomcat", "/model/fromModel/7", JSON)).startsWith(REFUSED);
    }

    @Test
    void aResolverThatHasNoNameWithoutTheModelGetsIt() throws IOException {
        assertThat(send("Tomcat", "/model/onlyFromModel/7", JSON)).startsWith("200 [acme]");
        assertThat(send("Tomcat", "/model/onlyFromModel/7", JSON)).isEqualTo("200 [acme] resolved=model;");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Tomcat", "Jetty"})
    void aStalledUploadDoesNotHoldTheLock(String container) throws IOException {
        Body large = new Body("POST", "text/plain", "long!".repeat(400_000), false);
        for (String controller : List.of("/bare/", "/model/")) {
            stall(container, controller + "bodyAndRequest/7;stalled", JSON);
            stall(container, controller + "validated/7;stalled", JSON);
            stall(container, controller + "signed/7;stalled", JSON);
            stall(container, controller + "body/7;stalled", large);
            stall(container, controller + "body/7;stalled", POSTED_FORM);
            stall(container, controller + "body/7;stalled?source=shop", POSTED_FORM);
            stall(container, controller + "form/7;stalled", POSTED_FORM);
            stall(container, controller + "userThenForm/7;stalled", POSTED_FORM);
            stall(container, controller + "userThenBody/7;stalled?source=shop", POSTED_FORM);
        }
        stall(container, "/preparing/userThenForm/7;stalled", POSTED_FORM);
    }

    @Test
    void aStalledUploadThatDoesNotFitInMemoryDoesNotHoldTheLock() throws IOException {
        stall("Tomcat", "/bare/digest/7;stalled", new Body("POST", "text/plain", "long!".repeat(3_500_000), false));
    }

    private static void stall(String container, String path, Body body) throws IOException {
        byte[] request = body.requestTo(path);
        STALLED.clear();
        try (Socket socket = connect(container)) {
            socket.getOutputStream().write(request, 0, request.length - 1);
            Await.until(
                    "the server waits for the last byte",
                    () -> STALLED.stream().anyMatch(LockedMvcDifferentialTest::waitsForBody));
            assertThat(CONTEXTS)
                    .as(path)
                    .noneMatch(context -> context.isActive()
                            && context.getBean(TestLocker.class).isLocked("hook/7"));
            socket.getOutputStream().write(request[request.length - 1]);
            assertThat(answer(socket)).isEqualTo(send(container + " without locks", path, body));
        }
    }

    private static boolean waitsForBody(Thread thread) {
        return thread.getState() != Thread.State.RUNNABLE
                && Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().matches("read|getParameter.*"));
    }
}
