package io.locker.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.BackendUri;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which spellings of other drivers mean that TLS is off. */
final class UnenforcedTlsTest {
    private static final Logger LOG = Logger.getLogger(UnenforcedTls.LOGGER);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ssl_disabled=true                           | 0
            sslDisabled=1&ssl_cert_reqs=CERT_NONE       | 0
            skip-ssl=on&tlsInsecure=true                | 0
            ssl=false&ssl_cert_reqs=CERT_NONE           | 0
            tls=false&tls_skip_verify=true              | 0
            ssl=false&sslaccept=accept_invalid_certs    | 0
            ssl_disabled=true&ssl_ca=ca.pem             | 1
            ssl_disabled=false&ssl_cert_reqs=CERT_NONE  | 1
            ssl=false&ssl_cert_reqs=CERT_REQUIRED       | 1
            """)
    void onlyASettingThatExpectsTlsCausesAWarning(String query, int warnings) {
        String database = UUID.randomUUID().toString();
        BackendUri uri = BackendUri.parse("mysql://127.0.0.1/" + database + "?" + query);
        List<String> messages = new CopyOnWriteArrayList<>();
        Handler handler = new StreamHandler() {
            @Override
            public boolean isLoggable(LogRecord entry) {
                messages.add(entry.getMessage());
                return false;
            }
        };
        LOG.addHandler(handler);
        try {
            UnenforcedTls.check(uri, uri.parameters(), "sslMode=REQUIRED");
        } finally {
            LOG.removeHandler(handler);
        }

        assertThat(messages).filteredOn(message -> message.contains(database)).hasSize(warnings);
    }
}
