package io.locker.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.internal.credentials.PasswordSource;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parsing of addresses. */
final class RabbitAddressTest {

    private static RabbitAddress of(String address) {
        BackendUri uri = BackendUri.parse(address);
        return RabbitAddress.of(uri, PasswordSource.of(uri));
    }

    @Test
    void thePasswordFileIsReadForEachLogin(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "one\n");
        RabbitAddress address = of("rabbitmq://app@one?passwordFile=" + file);
        assertThat(address.login().password()).isEqualTo("one");

        Files.writeString(file, "two\n");
        assertThat(address.login().password()).isEqualTo("two");
    }

    @Test
    void aHostIsEnough() {
        RabbitAddress location = of("rabbitmq://broker");

        assertThat(location.nodes()).containsExactly(new HostPort("broker", 5672));
        assertThat(location.vhost()).isEqualTo("/");
        assertThat(location.stream()).isEqualTo("locker");
        assertThat(location.login().user()).isEqualTo("guest");
        assertThat(location.tls()).isNull();
    }

    @Test
    void severalNodesUserHostAndStreamMayBeGiven() {
        RabbitAddress location = of(
                "rabbitmqs://a%40b:p%2Fw%3A@one:1,[::1],three/my%2Fhost?stream=orders&maxBytes=200000000&ca=/ca.pem");

        assertThat(location.nodes())
                .containsExactly(new HostPort("one", 1), new HostPort("::1", 5671), new HostPort("three", 5671));
        assertThat(location.login().user()).isEqualTo("a@b");
        assertThat(location.login().password()).isEqualTo("p/w:");
        assertThat(location.vhost()).isEqualTo("my/host");
        assertThat(location.stream()).isEqualTo("orders");
        assertThat(location.maxBytes()).isEqualTo(200_000_000);
        assertThat(location.tls()).hasToString("ca=/ca.pem cert=null key=null");
    }

    @Test
    void anInvalidEscapeIsReportedWithoutQuotingIt() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> of("rabbitmq://user:%zz@broker"))
                .withMessage("A percent sign in an address must precede two hexadecimal digits; write %25 for"
                        + " a literal one.");
    }

    @Test
    void thePasswordIsNeverShown() {
        RabbitAddress location = of("rabbitmq://user:secret@broker/host");

        assertThat(location + location.shown()).doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rabbitmq:broker",
                "rabbitmq://",
                "rabbitmq://user@broker",
                "rabbitmq://:secret@broker",
                "rabbitmq://user:secret@",
                "rabbitmq://user:secret@broker:99999",
                "rabbitmq://user:secret@one,,two",
                "rabbitmq://user:secret@a:b:c",
                "rabbitmq://user:secret@broker?strem=locker",
                "rabbitmq://user:secret@broker?stream=",
                "rabbitmq://user:secret@broker?stream=amq.locker",
                "rabbitmq://user:secret@broker?stream=two words",
                "rabbitmq://user:secret@broker?maxBytes=1000",
                "rabbitmq://user:secret@broker?maxBytes=much"
            })
    void anInvalidAddressIsRefusedWithoutItsPassword(String address) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> of(address))
                .satisfies(e -> assertThat(e.getMessage()).doesNotContain("secret"));
    }

    @Test
    void onlyTheSchemeTurnsTlsOn() {
        assertThatThrownBy(() -> of("rabbitmq://one?ca=ca.pem")).hasMessageContaining("require TLS; use rabbitmqs://");
        assertThat(of("rabbitmqs://one?ca=ca.pem").tls()).isNotNull();
    }
}
