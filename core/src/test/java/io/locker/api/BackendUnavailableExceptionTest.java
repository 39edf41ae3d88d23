package io.locker.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.net.ConnectException;
import java.security.cert.CertificateException;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What may pass by itself is waited for, and nothing else. */
final class BackendUnavailableExceptionTest {

    private static boolean mayPass(@Nullable Throwable cause) {
        return new BackendUnavailableException("a", cause).mayPass();
    }

    private static Throwable handshake(String said, @Nullable Throwable cause) {
        return new SSLHandshakeException(said).initCause(cause);
    }

    @Test
    void anUnreachableServerIsATransientFailure() {
        assertThat(mayPass(null)).isTrue();
        assertThat(mayPass(new ConnectException("Connection refused"))).isTrue();
        assertThat(mayPass(handshake("Remote host terminated the handshake", new EOFException())))
                .isTrue();
    }

    @Test
    void aPermanentFailureIsNotTransient() {
        assertThat(BackendUnavailableException.lasting("a", null).mayPass()).isFalse();
        assertThat(mayPass(BackendUnavailableException.lasting("a", null))).isFalse();
        assertThat(mayPass(new NotPermittedException("a", null))).isFalse();
    }

    @Test
    void aCertificateThatIsRefusedStaysRefused() {
        assertThat(mayPass(handshake("PKIX path building failed", new CertificateException("for another host"))))
                .isFalse();
        assertThat(mayPass(handshake("Received fatal alert: bad_certificate", null)))
                .isFalse();
    }

    @Test
    void aCycleOfCausesDoesNotHang() {
        Exception one = new IllegalStateException("one");
        one.initCause(new IllegalStateException("other", one));

        assertThat(mayPass(one)).isTrue();
    }

    @Test
    void aRefusedLoginIsPermanentAndIsRecognizedAmongTheCauses() {
        for (LockException refusal : List.of(
                BackendUnavailableException.refusedLogin("a", null), NotPermittedException.refusedLogin("a", null))) {
            assertThat(mayPass(refusal)).isFalse();
            assertThat(refusal.isLoginRefused()).isTrue();
            assertThat(new OutcomeUnknownException("b", new Exception(refusal)).isLoginRefused())
                    .isTrue();
        }
    }

    @Test
    void aFailureWithCyclicCausesIsNotARefusedLogin() {
        Exception inner = new Exception("a");
        LockException failure = BackendUnavailableException.lasting("b", new NotPermittedException("c", inner));
        inner.initCause(failure);
        assertThat(failure.isLoginRefused()).isFalse();
    }
}
