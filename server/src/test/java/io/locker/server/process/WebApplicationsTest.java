package io.locker.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.server.OneAtATime;
import io.locker.server.process.ClientInstallation.Interpreters;
import io.locker.server.process.ClientProgram.Language;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples' web applications, which must keep an exact counter through disconnects and a SIGTERM. */
@OneAtATime
@Timeout(300)
@Tag("slow")
final class WebApplicationsTest {
    private static final int CALLERS = 8;
    private static final int INCREMENTS = 100;
    private static final Pattern COUNTER = Pattern.compile("counter=([0-9]+)");

    @TempDir
    Path directory;

    private final int port = TestCluster.freeAddress().httpPort();
    private final Queue<Long> confirmed = new ConcurrentLinkedQueue<>();

    @Test
    void starletteOnTwoWorkersKeepsAnExactCounter() throws Exception {
        String uvicorn = ClientInstallation.provisionedProgram("uvicorn", "bin/uvicorn");
        ClientInstallation.create(directory, Interpreters.ofSystem()).copy("examples/clients/counter.py");
        List<String> command = List.of(uvicorn, "--workers=2", "--host=127.0.0.1", "--port=" + port, "counter:app");
        count(TestProcess.command(command).directory(directory), "Application startup complete", 2);
    }

    @Test
    void aNodeServerKeepsAnExactCounter() throws Exception {
        ClientInstallation installation = ClientInstallation.create(directory, Interpreters.ofSystem());
        String server = installation.copy("examples/clients/counter.mjs");
        count(installation.command(Language.NODE, List.of(server, Integer.toString(port))), "Listening", 1);
    }

    private void count(TestProcess.Builder command, String readyText, int workers) throws Exception {
        try (TestCluster cluster = TestCluster.start(directory.resolve("data"), 1);
                Locker java = Locker.open(cluster.uri());
                TestProcess application = command.environment(
                                "LOCKER_URLS", "http://" + cluster.address(0).http())
                        .start()) {
            Await.until("the workers run", () -> application.out().split(readyText, -1).length > workers);
            Await.until("the application answers", () -> increment(true));
            DistributedLock lock = java.lock("counter");

            disconnectWhileWaiting(lock);
            terminateUnderLoad(application);

            assertThat(lock.inspect().isFree()).as(application::out).isTrue();
            assertThat(application.out()).doesNotContain("Error");
        }
        List<String> journal = Files.readAllLines(directory.resolve("counter.txt"));
        assertThat(column(journal, 0))
                .isEqualTo(LongStream.rangeClosed(1, journal.size()).boxed().toList())
                .containsAll(confirmed);
        assertThat(column(journal, 1)).as("tokens").isSorted().doesNotHaveDuplicates();
        assertThat(confirmed).doesNotHaveDuplicates();
    }

    private void disconnectWhileWaiting(DistributedLock lock) throws Exception {
        try (Hold hold = lock.acquire()) {
            List<Socket> requests = new ArrayList<>();
            for (int i = 0; i < CALLERS; i++) {
                requests.add(send());
            }
            Await.until("all wait", () -> lock.inspect().waiters().size() == CALLERS);
            for (Socket request : requests) {
                request.close();
            }
            Await.until("none waits", () -> lock.inspect().waiters().isEmpty());
            assertThat(hold.isValid()).isTrue();
        }
    }

    private void terminateUnderLoad(TestProcess application) {
        ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
        for (int i = 0; i < CALLERS; i++) {
            callers.execute(() -> {
                for (int request = 0; !callers.isShutdown(); request++) {
                    increment(request % 3 != 0);
                }
            });
        }
        try {
            Await.until(Await.EVENTUALLY, "the counter rises", () -> confirmed.size() >= INCREMENTS);
            application.signal("TERM");
            application.awaitEnd();
        } finally {
            callers.shutdown();
        }
        Await.until("the callers have ended", callers::isTerminated);
    }

    /** Returns whether the increment was confirmed. An impatient caller disconnects after a moment. */
    private boolean increment(boolean isPatient) {
        try (Socket socket = send()) {
            socket.setSoTimeout(isPatient ? 0 : 1 + confirmed.size() % 50);
            Matcher counter = COUNTER.matcher(new String(socket.getInputStream().readAllBytes(), UTF_8));
            return counter.find() && confirmed.add(Long.parseLong(counter.group(1)));
        } catch (IOException e) {
            Await.letPass(Duration.ofMillis(10)); // the application may have ended, and then refuses at once
            return false;
        }
    }

    private Socket send() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        String request = "POST / HTTP/1.1\r\nHost: counter\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return socket;
    }

    private static List<Long> column(List<String> lines, int index) {
        return lines.stream()
                .map(line -> Long.parseLong(line.split(" ", -1)[index]))
                .toList();
    }
}
