package io.locker.server.command;

import static io.locker.testsupport.manual.ManualTable.code;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.SecurityConfig;
import io.locker.server.TestNodes;
import io.locker.server.remote.TestCertificateAuthority;
import io.locker.server.remote.TestCluster;
import io.locker.server.tls.ClientAuth;
import io.locker.testsupport.manual.ManualTable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The manual's tables of the server's settings and metrics. */
@Timeout(180)
final class ManualTablesTest {
    private static final Pattern METRIC = Pattern.compile("# HELP (\\w+) (.+)\n# TYPE \\1 (\\w+)");

    @Test
    void theSettingsAreThoseOfTheServer() throws IOException {
        ManualTable table = ManualTable.inSettings("settings of the server", "Setting", "Default", "Meaning");
        for (Setting setting : Setting.values()) {
            assertThat(setting.variable())
                    .as("the page's rule for the names of variables")
                    .isEqualToIgnoringCase("LOCKER_SERVER_" + setting.key().replace('-', '_'));
            String value = setting.value().replace("|", " or ");
            table.row(code("--" + setting.key()) + " " + value, code(setting.usual()), setting.meaning());
        }
        table.check();
    }

    @Test
    void theMetricsAreThoseOfANode(@TempDir Path folder) throws Exception {
        ManualTable table = ManualTable.inSettings("metrics of the server", "Metric", "Kind", "Meaning");
        METRIC.matcher(scrape(folder))
                .results()
                .sorted(Comparator.comparing(metric -> metric.group(1)))
                .forEach(metric -> table.row(code(metric.group(1)), metric.group(3), metric.group(2)));
        table.check();
    }

    /** Only a node that has a certificate reports all metrics. */
    private static String scrape(Path folder) throws Exception {
        TestCertificateAuthority authority = new TestCertificateAuthority(folder, "root");
        authority.issue("node", "node");
        SecurityConfig security = new SecurityConfig(
                Optional.empty(),
                Optional.empty(),
                Optional.of(authority.files("node", ClientAuth.REQUIRE)),
                Optional.empty(),
                TestNodes.exposure(false));
        try (TestCluster cluster = TestCluster.start(folder, 1, node -> security);
                InputStream metrics = URI.create("http://" + cluster.address(0).http() + "/metrics")
                        .toURL()
                        .openStream()) {
            return new String(metrics.readAllBytes(), UTF_8);
        }
    }
}
