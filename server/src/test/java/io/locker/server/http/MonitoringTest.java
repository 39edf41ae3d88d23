package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.TestNodes;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The metrics of a running node, and the alert rules and the dashboard that read them. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
final class MonitoringTest {
    private static final Path ALERTS = Path.of("../deploy/prometheus/alerts.yml");
    private static final Path DASHBOARD = Path.of("../deploy/grafana/locker.json");

    private final NodeAddress self = TestCluster.freeAddress();
    private final HttpClients.Client client = new HttpClients().at("http://" + self.http());
    private LockerServer server;

    @BeforeAll
    void start(@TempDir Path root) throws Exception {
        server = TestNodes.start(TestNodes.member(root, self, List.of(self)));
        Await.get(server.ready());
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private String scrape() {
        return client.get("/metrics").with(200).body();
    }

    private double metric(String series) {
        return scrape().lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElseThrow();
    }

    private static void promtool(String input, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, Programs.need("promtool", "promtool").toString());
        try (TestProcess process = TestProcess.command(command).start()) {
            process.type(input);
            process.closeInput();
            assertThat(process.exitCode()).as(process.out()).isZero();
        }
    }

    @Test
    void aQueueShowsInTheMetrics() {
        HttpClients.Answer held = client.acquire("a", "\"ttl\":\"1h\"");
        client.post("/v1/locks/a/ticket", "{\"ttl\":\"1h\"}");
        Await.until("the queue shows", () -> metric("locker_longest_queue") == 1);
        assertThat(metric("locker_oldest_hold_seconds")).isStrictlyBetween(0.0, 1800.0);
        assertThat(metric("locker_wait_seconds_count")).isZero();

        client.release("a", held).with(200);

        Await.until("the queue is gone", () -> metric("locker_waiters") == 0);
        assertThat(metric("locker_wait_seconds_bucket{le=\"1800.0\"}")).isOne();
        assertThat(metric("locker_fsync_seconds_sum")).isPositive();
        assertThat(metric("locker_disk_free_bytes")).isBetween(1.0, metric("locker_disk_size_bytes"));
        assertThat(metric("locker_heap_used_bytes")).isBetween(1.0, metric("locker_heap_max_bytes"));
    }

    @Test
    void theVersionShowsInTheMetrics() {
        assertThat(scrape()).containsPattern("(?m)^locker_build_info\\{version=\"[^\"]+\"} 1$");
    }

    @Test
    void alertsAndPanelsWorkWithOneScrapeAMinute() throws IOException {
        client.get("/healthz").with(200);
        String metrics = scrape();
        String queries = Files.readString(ALERTS) + Files.readString(DASHBOARD);

        assertThat(Pattern.compile("locker_[a-z_]+").matcher(queries).results())
                .isNotEmpty()
                .allSatisfy(name -> assertThat(metrics).containsPattern("(?m)^" + name.group() + "[ {]"));
        assertThat(queries).doesNotContainPattern("\\[([0-9]+s|[1-3]m)");
    }

    @Test
    void eachAlertFiresWhenItShouldAndNotBefore() throws Exception {
        promtool("", "test", "rules", ALERTS.resolveSibling("alerts-test.yml").toString());
    }

    @Test
    void prometheusReadsTheMetrics() throws Exception {
        // Dashboards know this counter by a name without the suffix that promtool asks for.
        promtool(scrape().replace("locker_grants_number", "locker_grants_total"), "check", "metrics");
    }

    @Test
    void prometheusReadsTheQueriesOfThePanels(@TempDir Path root) throws Exception {
        String rules = HttpClients.read(Files.readString(DASHBOARD)).findValues("expr").stream()
                .map(query -> "{record: panel, expr: " + query + "}")
                .collect(Collectors.joining(",", "groups: [{name: panels, rules: [", "]}]"));
        Path file = Files.writeString(root.resolve("panels.yml"), rules);

        promtool("", "check", "rules", "--lint=none", file.toString());
    }
}
