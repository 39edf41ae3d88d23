package io.locker.redis.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.internal.tls.TlsOptions;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests addresses, including the forms that other Redis clients use. */
final class RedisAddressTest {

    private static RedisAddress of(String address) {
        return RedisAddress.of(BackendUri.parse(address));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "shop.redis.example:6380,password=a+b/%&=,ssl=True,abortConnect=False"
                        + "|rediss://:a+b%2F%25%26=@shop.redis.example:6380",
                "rediss://default:word@one:6379?ssl_cert_reqs=required&family=0|rediss://default:word@one",
                "redis://one?ssl=true&ssl_ca_certs=/ca.pem&db=3|rediss://one/3?ca=/ca.pem",
                "valkey://one?username=me&password=a%20b@c&tls=true|valkeys://me:a%20b%40c@one",
                "redis-sentinel://me:a/b@one#main?database=2&ssl=false|redis-sentinel://me:a/b@one/2#main"
            })
    void theSpellingsOfOtherClientsAreTranslated(String printed, String ours) {
        assertThat(of(printed)).isEqualTo(of(ours));
    }

    @Test
    void withAPasswordFileALoginWithoutAColonIsTheUser(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("server"), "one\n");
        Path other = Files.writeString(folder.resolve("sentinel"), "two\n");
        RedisAddress address =
                of("redis-sentinel://app@one#main?passwordFile=" + file + "&sentinelPasswordFile=" + other);

        assertThat(address.login().user()).isEqualTo("app");
        assertThat(address.login().password()).isEqualTo("one");
        assertThat(address.sentinelLogin().password()).isEqualTo("two");
    }

    @Test
    void aHostAloneIsEnough() {
        RedisAddress location = of("redis://localhost");

        assertThat(location.nodes()).containsExactly(new HostPort("localhost", 6379));
        assertThat(location.database()).isZero();
        assertThat(location.login().password()).isNull();
        assertThat(location.tls()).isNull();
        assertThat(location.primary()).isNull();
        assertThat(location.settings().prefix()).isEqualTo("locker");
        assertThat(location.settings().replicas()).isZero();
        assertThat(location.settings().allowEviction()).isFalse();
    }

    @Test
    void allPartsAreRead() {
        RedisAddress location = of("rediss://app:p%40ss%3Aw+rd@db.example:6380/3?prefix=a.b:c/d&wait=2"
                + "&waitTimeout=250&allowEviction=True&ca=/etc/ca.pem");

        assertThat(location.nodes()).containsExactly(new HostPort("db.example", 6380));
        assertThat(location.login().user()).isEqualTo("app");
        assertThat(location.login().password()).isEqualTo("p@ss:w+rd");
        assertThat(location.database()).isEqualTo(3);
        assertThat(location.tls()).isNotNull();
        assertThat(location.tls()).isEqualTo(new TlsOptions(Path.of("/etc/ca.pem"), null, null));
        assertThat(location.settings().prefix()).isEqualTo("a.b:c/d");
        assertThat(location.settings().replicas()).isEqualTo(2);
        assertThat(location.settings().confirmWithin()).isEqualTo(Duration.ofMillis(250));
        assertThat(location.settings().allowEviction()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis://secret@localhost", "redis://:secret@localhost", "valkey://secret@localhost"})
    void aLoginWithoutAColonIsThePassword(String address) {
        assertThat(of(address).login().user()).isEmpty();
        assertThat(of(address).login().password()).isEqualTo("secret");
    }

    @ParameterizedTest
    @CsvSource({"redis,false", "valkey,false", "rediss,true", "valkeys,true"})
    void theSchemeSaysWhetherTlsIsUsed(String scheme, boolean tls) {
        assertThat(of(scheme + "://localhost").tls() != null).isEqualTo(tls);
    }

    @Test
    void severalHostsKeepTheirOrder() {
        assertThat(of("redis://one,two:7001,[::1]:7002,[fe80::1]/0").nodes())
                .containsExactly(
                        new HostPort("one", 6379),
                        new HostPort("two", 7001),
                        new HostPort("::1", 7002),
                        new HostPort("fe80::1", 6379));
        assertThat(new HostPort("::1", 7002)).hasToString("[::1]:7002");
    }

    @Test
    void sentinelsHaveTheirOwnPortAndLogin() {
        RedisAddress location = of("rediss-sentinel://:secret@one,two:7001/2"
                + "?sentinelUser=watch&sentinelPassword=other&sentinelMasterId=m");

        assertThat(location.nodes()).containsExactly(new HostPort("one", 26379), new HostPort("two", 7001));
        assertThat(location.primary()).isEqualTo("m");
        assertThat(location.login().password()).isEqualTo("secret");
        assertThat(location.sentinelLogin().user()).isEqualTo("watch");
        assertThat(location.sentinelLogin().password()).isEqualTo("other");
        assertThat(location.tls()).isNotNull();
        assertThat(location.database()).isEqualTo(2);
    }

    @Test
    void theFragmentNamesThePrimary() {
        assertThat(of("redis-sentinel://one,two/0#my%20master").primary()).isEqualTo("my master");
        assertThat(of("redis-sentinel://one#main@east").primary()).isEqualTo("main@east");
        assertThat(of("redis-sentinel://one#mymaster").primary()).isEqualTo("mymaster");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "redis:|must name a host",
                "redis://:%zz@one|A percent sign in an address must precede two hexadecimal digits",
                "redis://|must name a host",
                "redis:localhost|must name a host",
                "redis://:6379|must have valid hosts",
                "redis://one,,two|must have valid hosts",
                "redis://::1|must have valid hosts",
                "redis://one:port|must have valid hosts",
                "redis://one:0|between 1 and 65535",
                "redis://one:65536|between 1 and 65535",
                "redis://one/locks|must be a database number",
                "redis://one?prefix={a}|parameter 'prefix'",
                "redis://one?prefix=|parameter 'prefix'",
                "redis://one?wait=all|must be a number",
                "redis://one?allowEviction=yes|true or false",
                "redis://one?pasword=secret|does not support",
                "redis://me@one?password=secret|same setting twice",
                "redis://one/1?db=2|same setting twice",
                "rediss://one?ca=a&ssl_ca_certs=b|same setting twice",
                "rediss://one?ssl=false|parameter 'ssl' must be true",
                "rediss://one?ssl_cert_reqs=none|always verifies",
                "redis://one?keyPrefix=a{|keyPrefix",
                "redis://one#mymaster|redis-sentinel",
                "redis-sentinel://one/0|must name the monitored primary"
            })
    void anInvalidAddressIsRefusedWithAHint(String address, String hint) {
        assertThatThrownBy(() -> of(address))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(hint);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis://app:geheim@one:port",
                "redis://app:geheim@one/locks",
                "redis://geheim@one#mymaster",
                "redis://geheim@one,,two",
                "redis-sentinel://:geheim@one?sentinelPassword=geheim",
                "redis://geheim@one?a=1&a=2",
                "redis://one?sentinelPassword=geheim&sentinelPassword=geheim"
            })
    void aPasswordAppearsInNoMessage(String address) {
        assertThatThrownBy(() -> of(address))
                .isInstanceOf(IllegalArgumentException.class)
                .message()
                .doesNotContain("geheim");
    }

    @Test
    void aLoginDoesNotPrintItsPassword() {
        assertThat(of("redis://app:geheim@one").toString()).doesNotContain("geheim");
    }

    @Test
    void onlyTheSchemeTurnsTlsOn() {
        assertThatThrownBy(() -> of("redis://one?ca=ca.pem")).hasMessageContaining("require TLS; use rediss://");
        assertThat(of("rediss://one?ca=ca.pem").tls()).isNotNull();
    }
}
