package io.locker.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.internal.credentials.Credentials;
import io.locker.internal.credentials.PasswordSource;
import io.locker.spi.BackendUri;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ZooKeeperAddressTest {
    private static ZooKeeperAddress parse(String text) {
        BackendUri uri = BackendUri.parse(text);
        return ZooKeeperAddress.of(uri, PasswordSource.of(uri));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "zookeeper://one | one:2181/locker",
                "zookeeper://one/ | one:2181/locker",
                "zookeepers://me:secret@one:1,[::1]/apps/a/ | one:1,[::1]:2181/apps/a"
            })
    void anAddressNamesServersAndARoot(String text, String shown) {
        assertThat(parse(text)).hasToString(shown);
    }

    @Test
    void aLoginRestrictsTheZnodesUnlessTheAclIsOpen() {
        assertThat(parse("zookeeper://me:a%40b@one").login())
                .isEqualTo(new ZooKeeperAddress.Login(new Credentials("me", "a@b"), null, true));
        assertThat(parse("zookeeper://one?sasl=Client").login().creatorOnly()).isTrue();
        assertThat(parse("zookeeper://me:a@one?acl=open").login().creatorOnly()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "zookeeper:one, must name a host",
        "zookeeper://secret@one, user:password",
        "zookeeper://one/a/../b, The root must be",
        "zookeeper://one/zookeeper, The root must be",
        "zookeeper://me:secret@one?ca=a.pem, require TLS",
        "zookeeper://one?acl=all, creator or open",
        "zookeeper://one?sessionTimeout=10, min=1",
        "zookeepers://one?cert=a&key=b&keyStore=c, both keyStore and cert",
        "zookeeper://one?root=a, does not support"
    })
    void aWrongAddressIsRefusedWithoutItsPassword(String text, String sentence) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(sentence)
                .hasMessageNotContaining("secret");
    }
}
