package io.locker.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

/** The proxy settings of the JVM. */
@Isolated
final class DynamoDbProxyTest {
    @AutoClose
    private final TemporaryProperties properties = new TemporaryProperties();

    @Test
    void requestsGoThroughTheProxy() {
        try (ScriptedServer proxy = new ScriptedServer();
                ScriptedServer target = new ScriptedServer()) {
            properties.set("http.proxyHost", "127.0.0.1");
            properties.set("http.proxyPort", proxy.port());
            // A spelling of the loopback address that is not exempt from the proxy.
            String address = target.address().replace("127.0.0.1", "[::ffff:7f00:1]");

            DynamoDbStore.open(DynamoDbTestStore.request(address, Await.SOON)).close();

            assertThat(proxy.requests("DescribeTable")).hasSize(1);
            assertThat(target.requests("DescribeTable")).isEmpty();
        }
    }

    /** Only chooses, so nothing is sent. */
    @ParameterizedTest
    @CsvSource({
        "db.test, true",
        "notb.test, true",
        "db.a.test, false",
        "db.b.test, false",
        "x.db.c.test, false",
        "127.0.0.1, false",
        "localhost, false"
    })
    void exemptHostsAndDomainsAreReachedDirectly(String host, boolean proxied) {
        properties.set("https.proxyHost", "127.0.0.1");
        properties.set("http.nonProxyHosts", "*.a.test|b.test|.c.test");
        SdkHttpRequest request = SdkHttpRequest.builder()
                .method(SdkHttpMethod.POST)
                .protocol("https")
                .host(host)
                .build();

        assertThat(SuspendableHttpClient.proxy(request).host()).isEqualTo(proxied ? "127.0.0.1" : null);
    }
}
