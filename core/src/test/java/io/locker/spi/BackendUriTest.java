package io.locker.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BackendUriTest {

    @Test
    void anAddressIsReadInItsParts() {
        BackendUri uri = BackendUri.parse("PostgreSQL://user:secret@db1,db2/app?table=my%20locks&a+b=c");

        assertThat(uri.scheme()).isEqualTo("postgresql");
        assertThat(uri.rest()).isEqualTo("//user:secret@db1,db2/app");
        assertThat(uri.parameters()).containsEntry("table", "my locks").containsEntry("a+b", "c");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"redis://user:secret@host/0", "redis://secret@host/0?password=secret", "redis://s@ecret@host/0"})
    void theDisplayedAddressHasNoPassword(String address) {
        assertThat(BackendUri.parse(address)).hasToString("redis://host/0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "user/secret@host",
                "host?password=secret",
                "redis://secret@host?a=1&a=2",
                "redis://host?password=secret&password=secret",
                "redis://host?=secret",
                "redis://host?password=%secret"
            })
    void aRefusalDoesNotShowThePassword(String address) {
        assertThatThrownBy(() -> BackendUri.parse(address))
                .isInstanceOf(IllegalArgumentException.class)
                .message()
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " redis://host/0",
                "redis://host/0\r",
                "redis://host/0\r\n",
                "\u00a0redis://host/0\u00a0 ",
                "\ufeffredis://host/0",
                "\"redis://host/0\"",
                "' redis://host/0 '\r",
                "redis:\"//host/0\"",
                "\u201credis://host/0\u201d"
            })
    void spacesAndQuotesAroundAnAddressAreIgnored(String address) {
        assertThat(BackendUri.parse(address)).isEqualTo(BackendUri.parse("redis://host/0"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "\"\"",
                "file:''",
                "file:/srv/locks # fast disk",
                "file:/srv/locks\u00a0# fast disk",
                "file:/srv/locks\nfile:/srv/others",
                "file:/srv/locks\"",
                "\"file:/srv/locks",
                "redis://secret@$REDIS_HOST:6379",
                "postgresql://{{ host }}/app",
                "kafka://${BROKERS}/locks",
                "rabbitmq://secret@<host>/",
                "locker://`hostname`"
            })
    void aMistakeThatWouldSelectOtherLocksIsRefused(String address) {
        assertThatThrownBy(() -> BackendUri.parse(address))
                .isInstanceOf(IllegalArgumentException.class)
                .message()
                .doesNotContain("secret");
    }

    @Test
    void aPasswordMayHaveAnyCharacter() {
        assertThat(BackendUri.parse("redis://:$a{b}'c #d@host/0").rest()).isEqualTo("//:$a{b}'c #d@host/0");
    }

    @Test
    void aPathInAParameterMayBeginWithATilde() {
        Path home = Path.of(System.getProperty("user.home"));

        assertThat(BackendUri.parse("lockers://host?ca=~/ca.pem").file("ca")).contains(home.resolve("ca.pem"));
        assertThat(BackendUri.parse("lockers://host?ca=/ca.pem").file("ca")).contains(Path.of("/ca.pem"));
        assertThat(BackendUri.parse("lockers://host").file("ca")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"%", "%zz", "a%2", "%-1", "%u0041"})
    void anInvalidEscapeIsReportedWithoutQuotingIt(String value) {
        assertThatThrownBy(() -> BackendUri.parse("redis://host?password=" + value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("A percent sign in an address must precede two hexadecimal digits; write %25 for"
                        + " a literal one.")
                .hasNoCause();
    }
}
