package io.locker.server.process;

import io.locker.LockerOptions;
import io.locker.remote.ClusterAdminClient;
import io.locker.remote.ClusterAdminClient.NodeStatus;
import io.locker.remote.ClusterAdminClient.View;
import io.locker.server.remote.ContendingClients;
import io.locker.testkit.process.RetryingClientOpener;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * {@link ContendingClients} in a separate process. It reads one command per line, and prints one response per line:
 * {@code count} (how often the lock was held), {@code leader} (the serving node as written in the address, or nothing),
 * and {@code stop} (the result of the checks).
 */
final class ContendingClientsProgram {
    private static final int CLIENTS = 4;

    private ContendingClientsProgram() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (ContendingClients turns = ContendingClients.start(
                        CLIENTS, () -> RetryingClientOpener.patiently(arguments[0], LockerOptions.defaults()));
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                switch (line) {
                    case "count" -> System.out.println(turns.count());
                    case "leader" -> System.out.println(leader(arguments[0]));
                    default -> System.out.println(verdict(turns));
                }
            }
        }
    }

    private static String leader(String uri) {
        try (ClusterAdminClient cluster = ClusterAdminClient.open(uri, Duration.ofSeconds(1))) {
            return cluster.status().stream()
                    .filter(node -> node.view().filter(View::serves).isPresent())
                    .map(NodeStatus::address)
                    .findFirst()
                    .orElse("");
        }
    }

    private static String verdict(ContendingClients turns) throws InterruptedException {
        try {
            turns.stopAndCheck();
            return "good " + turns;
        } catch (AssertionError e) {
            return "bad " + String.valueOf(e.getMessage()).replace('\n', ' ');
        }
    }
}
