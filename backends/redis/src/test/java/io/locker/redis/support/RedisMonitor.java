package io.locker.redis.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records every request that clients send to a server, as the server's MONITOR command reports it. */
public final class RedisMonitor implements AutoCloseable {
    /** The request by which a session stays alive. */
    public static final String HEARTBEAT = "heartbeat";

    /** Matches a heartbeat: a script call with one session key, and the lease as its first argument. */
    private static final String BEAT = "^[^\"]*\"EVALSHA\" \"\\w+\" \"1\" \"[^\"]*:s:[^\"]*\" \"\\d+\" .*$";

    private final Socket socket;
    private final RedisConsole console;
    private final List<String> seen = new CopyOnWriteArrayList<>();

    private RedisMonitor(Socket socket, RedisConsole console) {
        this.socket = socket;
        this.console = console;
    }

    public static RedisMonitor of(int port) throws IOException {
        RedisMonitor monitor =
                new RedisMonitor(new Socket(InetAddress.getLoopbackAddress(), port), RedisConsole.of(port));
        monitor.socket.getOutputStream().write("MONITOR\r\n".getBytes(StandardCharsets.US_ASCII));
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(monitor.socket.getInputStream(), StandardCharsets.ISO_8859_1));
        assertThat(lines.readLine()).isEqualTo("+OK");
        Thread thread = new Thread(() -> lines.lines().forEach(monitor.seen::add), "redis-monitor");
        thread.setUncaughtExceptionHandler((reading, failure) -> {
            // The test has ended.
        });
        thread.setDaemon(true);
        thread.start();
        return monitor;
    }

    /** Discards the requests recorded so far. */
    public void forget() {
        catchUp();
        seen.clear();
    }

    /** Returns the command names of the clients' requests, excluding commands run by scripts. */
    public List<String> requests() {
        catchUp();
        return seen.stream()
                .filter(line -> !line.contains(" lua] ") && !line.contains("\"ECHO\""))
                .map(line -> line.replaceFirst(BEAT, "\"" + HEARTBEAT + "\""))
                .map(line -> line.replaceFirst("^[^\"]*\"([^\"]*)\".*", "$1").toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Returns the names of the commands that scripts have run. */
    public List<String> scriptCommands() {
        catchUp();
        return seen.stream()
                .filter(line -> line.contains(" lua] "))
                .map(line -> line.replaceFirst("^[^\"]*\"([^\"]*)\".*", "$1").toLowerCase(Locale.ROOT))
                .toList();
    }

    public List<String> requestsWithoutHeartbeats() {
        return requests().stream().filter(command -> !command.equals(HEARTBEAT)).toList();
    }

    /** Sends a marker and waits until it is recorded, so that all earlier requests are too. */
    private void catchUp() {
        String mark = "mark-" + System.nanoTime();
        console.ask("ECHO", mark);
        Await.until("the monitor has caught up", () -> seen.stream().anyMatch(line -> line.contains(mark)));
    }

    @Override
    public void close() throws IOException {
        console.close();
        socket.close();
    }
}
