package io.locker.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Addresses of the server. */
final class RemoteAddressTest {

    private static RemoteAddress of(String address) {
        return RemoteAddress.of(BackendUri.parse(address));
    }

    @Test
    void severalNodesMayBeNamed() {
        assertThat(of("locker://one,two:81,[::1]:82,[fe80::1]").nodes())
                .containsExactly(
                        new HostPort("one", 7420),
                        new HostPort("two", 81),
                        new HostPort("::1", 82),
                        new HostPort("fe80::1", 7420));
        assertThat(of("LOCKER://one/").nodes()).containsExactly(new HostPort("one", 7420));
        assertThat(of("locker://one,one:7420").nodes()).hasSize(1);
    }

    @Test
    void aTokenIsParsedAndNotPrinted() {
        RemoteAddress location = of("locker://one?token=geheim%2B");

        assertThat(location.token().text()).isEqualTo("geheim+");
        assertThat(location.toString()).doesNotContain("geheim");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "locker:|A Locker server address must include a host, for example locker://localhost:7420.",
                "locker://|A Locker server address must include a host, for example locker://localhost:7420.",
                "locker:host|A Locker server address must include a host, for example locker://localhost:7420.",
                "locker://one,,two|An address must have valid hosts, with ports between 1 and 65535,",
                "locker://one:0|An address must have valid hosts, with ports between 1 and 65535,",
                "locker://one:70000|An address must have valid hosts, with ports between 1 and 65535,",
                "locker://one:x|An address must have valid hosts, with ports between 1 and 65535,",
                "locker://::1|An address must have valid hosts, with ports between 1 and 65535,",
                "locker://[[]]|An address must have valid hosts, with ports between 1 and 65535,",
                "locker://one, two|The host contains an invalid character;",
                "locker://me@one|An address must have valid hosts, with ports between 1 and 65535,",
                "locker://one/path|An address must have valid hosts, with ports between 1 and 65535,",
                "locker://one?x=1|The address has a parameter that this backend does not support.",
                "locker://one?ca=a.crt|The parameters ca, cert and key require TLS; use lockers://.",
                "lockers://one?cert=a.crt|The parameters cert and key must be given together.",
                "locker://one?token=a&tokenFile=b|Set either token or tokenFile, not both.",
                "lockers://one?ca=a%00|The address parameter is not a valid file path. parameter=ca",
                "locker://one?tokenFile=a%00|The address parameter is not a valid file path.",
                "locker://one?token=a%0Ab|A token must consist of printable ASCII characters, without spaces.",
            })
    void anInvalidAddressIsRefused(String address, String sentence) {
        assertThatIllegalArgumentException().isThrownBy(() -> of(address)).withMessageStartingWith(sentence);
    }
}
