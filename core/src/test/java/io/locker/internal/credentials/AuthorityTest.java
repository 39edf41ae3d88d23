package io.locker.internal.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How addresses are split into credentials, hosts and path. */
class AuthorityTest {
    private static Authority of(String address) {
        return Authority.of(BackendUri.parse(address), "x://one,two/path");
    }

    @Test
    void splitsAndDecodesAllParts() {
        Authority authority = of("x://a%3Ab:c%3F+@one,[::1]:7,one:5/d%2Fe/?k=v");

        assertThat(authority.userAndPassword()).contains(new Credentials("a:b", "c?+"));
        assertThat(authority.hosts(5)).containsExactly(new HostPort("one", 5), new HostPort("::1", 7));
        assertThat(authority.rawPath()).isEqualTo("/d%2Fe/");
        assertThat(authority.pathName()).isEqualTo("d/e/");
    }

    @Test
    void aPasswordMayContainUnencodedDelimiters() {
        Authority authority = of("x://me@home:a@b/c:d#e,f@host/db");

        assertThat(authority.credentials()).contains(new Credentials("me@home", "a@b/c:d#e,f"));
        assertThat(authority.rawHosts()).isEqualTo("host");
        assertThat(authority.pathName()).isEqualTo("db");
    }

    @Test
    void aMissingPasswordDiffersFromAnEmptyOne() {
        assertThat(of("x://me@host").credentials()).contains(new Credentials("me", null));
        assertThat(of("x://me:@host").userAndPassword()).contains(new Credentials("me", ""));
        assertThat(of("x://:word@host").credentials()).contains(new Credentials("", "word"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x://", "x:///", "x://@"})
    void everyPartIsOptional(String address) {
        assertThat(of(address).userAndPassword()).isEmpty();
        assertThat(of(address).rawHosts()).isEmpty();
        assertThat(of(address).pathName()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"x:me:secret@host", "x://me:secret@/db", "x://me:secret@a,,b", "x://me:secret"})
    void anInvalidHostIsRefusedWithAnExampleAndWithoutThePassword(String address) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> of(address).hosts(1))
                .withMessageContaining("x://one,two/path")
                .withMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x://secret@host", "x://:secret@host", "x://me:%secret@host"})
    void invalidCredentialsAreRefusedWithoutBeingShown(String address) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> of(address).userAndPassword())
                .withMessageNotContaining("secret");
    }

    @Test
    void toStringHidesTheCredentials() {
        Authority authority = of("x://secret:secret@host");

        assertThat(authority + " " + authority.credentials()).contains("host").doesNotContain("secret");
    }
}
