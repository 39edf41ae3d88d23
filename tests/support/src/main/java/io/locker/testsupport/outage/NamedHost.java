package io.locker.testsupport.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.TestServers;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;

/**
 * A host name with three loopback addresses. The first refuses connections, and each of the others leads to a server
 * through a proxy. Only the clients that this class starts know the name. It needs Linux.
 */
public final class NamedHost implements AutoCloseable {
    /** The host name. */
    public static final String NAME = "servers.test";

    /** The names that a server's certificate needs for {@link #assertVerifiesName}. */
    public static final String CERTIFIED = "san=ip:127.0.0.1,dns:" + NAME;

    private static final String UNCERTIFIED_NAME = "other.test";
    private static final Pattern SERVER = Pattern.compile("127\\.0\\.0\\.1:([0-9]+)");

    private final int port = TestServers.freePort();
    private final Path hosts;
    private final FaultProxy second;
    private final FaultProxy third;

    /** Creates the name, whose second and third addresses lead to the given ports. */
    public NamedHost(Path folder, int secondPort, int thirdPort) throws IOException {
        Assumptions.assumeTrue(OS.LINUX.isCurrentOs(), "The test needs several loopback addresses.");
        List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
        for (int last = 2; last <= 4; last++) {
            lines.add("127.0.0." + last + " " + NAME);
            lines.add("127.0.0." + last + " " + UNCERTIFIED_NAME);
        }
        hosts = Files.write(folder.resolve("hosts"), lines);
        second = new FaultProxy(new InetSocketAddress("127.0.0.3", port), secondPort);
        third = new FaultProxy(new InetSocketAddress("127.0.0.4", port), thirdPort);
    }

    /** Returns the proxy at the second address. */
    public FaultProxy second() {
        return second;
    }

    /** Returns the proxy at the third address. */
    public FaultProxy third() {
        return third;
    }

    /** Starts a client that uses the name in place of {@code 127.0.0.1:port} in an address. */
    public TestProcess startClient(String address) {
        return startClient(address, NAME);
    }

    private TestProcess startClient(String address, String name) {
        return TestProcess.java(
                        List.of("-Djdk.net.hosts.file=" + hosts),
                        Client.class,
                        SERVER.matcher(address).replaceFirst(name + ":" + port))
                .input(ProcessBuilder.Redirect.PIPE)
                .start();
    }

    /**
     * Checks that a client accepts a TLS server under its certified name, but not under another with the same
     * addresses.
     */
    public static void assertVerifiesName(Path folder, String address) throws IOException {
        int serverPort = Integer.parseInt(
                SERVER.matcher(address).results().findFirst().orElseThrow().group(1));
        try (NamedHost host = new NamedHost(folder, serverPort, serverPort);
                TestProcess right = host.startClient(address)) {
            assertTakesLock(right);
            try (TestProcess wrong = host.startClient(address, UNCERTIFIED_NAME)) {
                wrong.closeInput();
                assertThat(wrong.exitCode()).isNotZero();
                assertThat(wrong.out()).containsPattern("TLS|[Cc]ertificate|hostname");
            }
        }
    }

    /** Makes a client acquire and release a new lock, and fails if it cannot. */
    public static void assertTakesLock(TestProcess client) {
        String name = UUID.randomUUID().toString();
        client.type(name + "\n");
        client.awaitOut("took " + name);
    }

    @Override
    public void close() {
        second.close();
        third.close();
    }

    /** Takes each lock that a line of its input names. */
    static final class Client {
        private Client() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            try (Locker locker =
                    Locker.open(arguments[0], LockerOptions.defaults().withRequestTimeout(Await.SOON))) {
                for (String name = input.readLine(); name != null; name = input.readLine()) {
                    locker.lock(name)
                            .acquire(AcquireOptions.within(Await.EVENTUALLY))
                            .close();
                    System.out.println("took " + name);
                }
            }
        }
    }
}
