package io.locker.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NearestNameTest {
    private static final List<String> KNOWN = List.of("--at", "--wait", "--no-wait", "--ttl", "--shared");

    @ParameterizedTest
    @CsvSource({"--wiat,--wait", "--NO_WAIT,--no-wait", "-ttl,--ttl", "--share,--shared", "--sahredd,--shared"})
    void aTypoGetsASuggestion(String typed, String meant) {
        assertThat(NearestName.hint(typed, KNOWN)).isEqualTo(" nearest=" + meant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-t", "--json", "--verbose"})
    void anotherWordGetsNoSuggestion(String typed) {
        assertThat(NearestName.hint(typed, KNOWN)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"cacert,ca", "ca-cert-file,ca", "certFile,cert", "key_path,key", "certs,cert", "token-file,tokenFile"})
    void anotherToolsParameterNameGetsASuggestion(String typed, String meant) {
        assertThat(NearestName.hint(typed, List.of("ca", "cert", "key", "token", "tokenFile")))
                .isEqualTo(" nearest=" + meant);
    }
}
