package io.locker.dynamodb;

import static io.locker.testkit.Await.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.tls.UnenforcedTls;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.testsupport.server.TestCertificate;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** An endpoint that the SDK takes from outside the address. No test sends a request. */
@Isolated
@Tag("ci")
final class DynamoDbConnectionTest {
    private static final String ADDRESS = "dynamodb://id:secret@locks?region=r1";

    @AutoClose
    private final TemporaryProperties properties = new TemporaryProperties();

    @AutoClose
    private final ScriptedServer server = new ScriptedServer();

    private final Logger log = Logger.getLogger(UnenforcedTls.LOGGER);
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @BeforeEach
    void collectWarnings() {
        log.setFilter(warning -> warnings.add(warning.getMessage()));
    }

    @AfterEach
    void stopCollecting() {
        log.setFilter(null);
    }

    private boolean usesTls(String address, String scheme) {
        properties.set("aws.endpointUrlDynamoDb", scheme + "://127.0.0.1:" + server.port());
        OpenRequest request = DynamoDbTestStore.request(address, SOON);
        DynamoDbConnection connection = DynamoDbConnection.create(DynamoDbAddress.of(request), request, Map.of());
        try {
            return connection.usesTls();
        } finally {
            connection.close().run();
        }
    }

    @Test
    void onlyAnAuthorityWithAPlainEndpointGetsAWarning(@TempDir Path folder) {
        String withCa = ADDRESS + "&ca="
                + TestCertificate.make(folder, "san=ip:127.0.0.1").certificate();

        assertThat(usesTls(withCa, "https")).isTrue();
        assertThat(usesTls(ADDRESS, "http")).isFalse();
        assertThat(warnings).isEmpty();

        assertThat(usesTls(withCa, "http")).isFalse();
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("without TLS", "settings=[ca]")
                .doesNotContain("secret");
    }
}
