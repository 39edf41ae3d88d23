package io.locker.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuthenticationTokensTest {
    private static final Principal ANN = new Principal("ann");

    @Test
    void aTokenIsRecognizedByItsHash() {
        String token = TestTokens.random();
        String line = TestTokens.line(ANN, token);

        assertThat(line).startsWith("ann: sha256:").doesNotContain(token);
        assertThat(AuthenticationTokens.parse(line).find(token)).contains(ANN);
        assertThat(AuthenticationTokens.parse(line).find(token + "x")).isEmpty();
        assertThat(AuthenticationTokens.parse(line).find(line.substring("ann: sha256:".length())))
                .isEmpty();
    }

    @Test
    void aShortTokenIsRejectedEvenIfTheFileListsIt() {
        String hashOfSecret = "2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b";
        assertThat(AuthenticationTokens.parse("ann: sha256:" + hashOfSecret).find("secret"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "ann: secret-of-ann", "ann: sha256:abc", "a!n: sha256:00", "ann sha256:00"})
    void aLineWithoutAHashIsRefusedAndNotPrinted(String line) {
        assertThatThrownBy(() -> AuthenticationTokens.parse("# tokens\n" + line))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("line=2")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aUserNamedByAUriHasATokenToo() {
        Principal spiffe = new Principal("spiffe://example.org/ns/payments");
        String token = TestTokens.random();

        assertThat(AuthenticationTokens.parse(TestTokens.line(spiffe, token)).find(token))
                .contains(spiffe);
    }
}
