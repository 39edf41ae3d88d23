package io.locker.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spi.BackendUri;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EtcdAddressTest {
    private static EtcdAddress parse(String text) {
        return EtcdAddress.of(BackendUri.parse(text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "etcd://one | one:2379/locker",
                "etcd://one/ | one:2379/locker",
                "etcds://me:secret@one:1,[::1]/apps/a/ | one:1,[::1]:2379/apps/a"
            })
    void anAddressNamesMembersAndAPrefix(String text, String shown) {
        assertThat(parse(text)).hasToString(shown);
    }

    @ParameterizedTest
    @CsvSource({
        "etcd:one, must name a host",
        "http://one, must begin with",
        "etcd://secret@one, user:password",
        "etcd://one/a*, The prefix must have",
        "etcd://my_host, An etcd host must be",
        "etcd://me:secret@one?ca=a.pem, require TLS",
        "etcds://one?cert=a.pem, given together",
        "etcd://one?prefix=a, does not support"
    })
    void aWrongAddressIsRefusedWithoutItsPassword(String text, String sentence) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(sentence)
                .hasMessageNotContaining("secret");
    }
}
