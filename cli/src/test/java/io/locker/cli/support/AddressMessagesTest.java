package io.locker.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.spi.BackendUri;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What every backend says about a mistyped address. Each address here is refused before anything connects. */
final class AddressMessagesTest {
    private static final List<String> PASSWORDS = List.of(
            "QQ?ZZ",
            "QQ&ZZ",
            "QQ/ZZ",
            "QQ#ZZ",
            "QQ@ZZ",
            "QQ?ZZ=QQ",
            "4711?ZZ=QQ",
            "QQ?ZZ&ZZ&QQ",
            "QQ@ZZ?QQ",
            "QQ/ZZ?QQ#ZZ",
            "QQ%ZZ",
            "Q QQ?ZZ");

    private static String refusal(String address) {
        Throwable refusal = catchThrowable(() -> Locker.open(address).close());
        assertThat(refusal).as(address).isInstanceOf(IllegalArgumentException.class);
        return refusal + " " + refusal.getCause();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgresql:",
                "redis:",
                "redis-sentinel:",
                "kafka:",
                "rabbitmq:",
                "mysql:",
                "zookeeper:",
                "etcd:",
                "nis:",
                "locker:",
                "kubernetes:",
                "mongodb:",
                "dynamodb:",
                "jdbc:x:",
                ""
            })
    void noPieceOfAPasswordIsShown(String scheme) {
        List<String> forms = List.of(
                "//me:%s@127.0.0.1:x/0",
                "//%s@127.0.0.1:x",
                "//127.0.0.1:x?password=%s&typo",
                "//127.0.0.1:x?token=%s&typo",
                "//127.0.0.1:x/0;password=%s");
        for (String form : forms) {
            for (String password : PASSWORDS) {
                String address = scheme + form.replace("%s", password);
                assertThat(refusal(address)).as(address).doesNotContain("QQ", "ZZ", "4711");
            }
        }
    }

    @Test
    void aPasswordThatAShellHasCutOffIsNotShownAsAPort() {
        assertThat(BackendUri.parse("redis://me:QQ")).hasToString("redis://me:***");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql://a:1,[fe80::b]:2/x:y", "redis-sentinel://a:1#main", "file:///C:/locks"})
    void anUnambiguousAddressIsShownWithoutItsCredentials(String place) {
        assertThat(BackendUri.parse(place + "?user=me@corp&password=a@b")).hasToString(place);
    }

    @Test
    void aJdbcUrlIsToldWhatToWriteInstead() {
        assertThat(refusal("jdbc:postgresql://127.0.0.1:x/app")).contains("remove jdbc:", "postgresql://host/database");
    }

    @ParameterizedTest
    @CsvSource({"postgresql,shema,schema", "redis,waittimeout,waitTimeout", "kafka,kepe,keep"})
    void aMistypedParameterGetsASuggestion(String scheme, String typed, String meant) {
        assertThat(refusal(scheme + "://127.0.0.1:x?" + typed + "=1"))
                .contains("parameter=" + typed, "nearest=" + meant);
    }
}
