package io.locker.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes that proxy settings give. Nothing is sent or looked up. */
@Isolated
final class ProcessProxyTest {
    private static final HostPort PROXY = new HostPort("my_proxy.test", 3128);

    private final Properties before = (Properties) System.getProperties().clone();

    @AfterEach
    void restoreProperties() {
        System.setProperties(before);
    }

    private static List<Route> routesTo(String host, Map<String, String> environment) {
        return ProcessProxy.routesTo("https", new HostPort(host, 443), environment);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            my_proxy.test:3128                     | '' | ''
            HTTP://my_proxy.test:3128/             | '' | ''
            https://my_proxy.test:3128             | '' | ''
            "http://my_proxy.test:3128"            | '' | ''
            http://me:p%40s+s@my_proxy.test:3128   | me | p@s+s
            http://me:50%off:@1@my_proxy.test:3128 | me | 50%off:@1
            """)
    void theUsualSpellingsOfAProxyAreRead(String url, String user, String password) {
        assertThat(routesTo("db.test", Map.of("https_proxy", url)))
                .containsExactly(new Route(PROXY, false, user, password), Route.DIRECT);
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "${PROXY}", "http://", "a:99999", "ftp://a", "https://me:secret@a", "socks5://me:x@a"})
    void anUnusableVariableLeavesTheDirectRoute(String url) {
        assertThat(routesTo("db.test", Map.of("HTTPS_PROXY", url))).containsExactly(Route.DIRECT);
    }

    @ParameterizedTest
    @CsvSource({
        "db.test, true",
        "notb.test, true",
        "db.a.test, false",
        "db.b.test, false",
        "x.db.c.test, false",
        "db.west.d.test, false",
        "other.west.d.test, true",
        "192.0.2.1, false",
        "127.0.0.1, false",
        "localhost, false"
    })
    void exemptHostsAndDomainsAreReachedDirectly(String host, boolean proxied) {
        String exempt = "*.a.test|b.test|.c.test|db.*.d.test|192.0.*|([";
        Route expected = proxied ? new Route(PROXY, false, "", "") : Route.DIRECT;
        assertThat(routesTo(host, Map.of("HTTPS_PROXY", PROXY.toString(), "NO_PROXY", exempt.replace("|", ", "))))
                .startsWith(expected);

        setProxyOfJvm();
        System.setProperty("http.nonProxyHosts", exempt);
        assertThat(routesTo(host, Map.of())).startsWith(expected);
    }

    @Test
    void aVariableDoesNotHideTheProxyOfTheJvm() {
        setProxyOfJvm();
        System.setProperty("https.proxyUser", "me");
        System.setProperty("https.proxyPassword", "p%40");

        assertThat(routesTo("db.test", Map.of("HTTPS_PROXY", "other.test")))
                .hasSize(3)
                .endsWith(new Route(PROXY, false, "me", "p%40"), Route.DIRECT);
    }

    private static void setProxyOfJvm() {
        System.setProperty("https.proxyHost", PROXY.host());
        System.setProperty("https.proxyPort", Integer.toString(PROXY.port()));
    }
}
