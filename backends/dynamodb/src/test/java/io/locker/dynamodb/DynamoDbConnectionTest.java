package io.locker.dynamodb;

import static io.locker.testkit.Await.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.testsupport.server.TestCertificate;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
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
    void onlyAnAuthorityWithAPlainEndpointIsRefused(@TempDir Path folder) {
        String withCa = ADDRESS + "&ca="
                + TestCertificate.make(folder, "san=ip:127.0.0.1").certificate();

        assertThat(usesTls(withCa, "https")).isTrue();
        assertThat(usesTls(ADDRESS, "http")).isFalse();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> usesTls(withCa, "http"))
                .withMessageContaining("require TLS")
                .withMessageNotContaining("secret");
    }
}
