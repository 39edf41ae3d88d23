package io.locker.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fix that the report gives for a backend that cannot be used. */
final class RemedyTest {
    private static String remedyFor(Throwable cause) {
        return Remedy.of(new BackendUnavailableException("The server cannot be reached.", cause), false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            The namespace does not exist; create it. verb=get detail=a; b. | Create it.
            The verb is missing; apply lease-role.yaml there.              | Apply lease-role.yaml there.
            It is not the primary; add replicaSet=rs0. server=a            | Add replicaSet=rs0.
            There is no such host. vhost=a hint=create it with add_vhost   | Create it with add_vhost.
            The write failed; it may have been applied.                    | Correct the file or the setting
            The login failed. hint="The password is quoted." file=a        | Correct the file or the setting
            The file is not valid. detail=line 1; column 2                 | Correct the file or the setting
            """)
    void theAdviceOfAMessageIsTheFix(String message, String fix) {
        assertThat(Remedy.of(BackendUnavailableException.lasting(message, null), false))
                .startsWith(fix);
    }

    @Test
    void theNetworksErrorDecidesTheFix() {
        SSLException untrusted = new SSLException("handshake", new CertificateException());

        assertThat(remedyFor(new IOException(new ConnectException()))).startsWith("Start the server");
        assertThat(remedyFor(new UnknownHostException())).startsWith("Correct the host's name");
        assertThat(remedyFor(new ConnectException().initCause(untrusted))).startsWith("Trust the authority");
        assertThat(remedyFor(new SSLException("plain text"))).contains("speaks TLS");
        assertThat(remedyFor(new IOException("reset"))).contains("LOCKER_REQUEST_TIMEOUT");
    }

    @Test
    void aRefusedLoginIsToldFromAMissingPermission() {
        assertThat(remedyFor(NotPermittedException.refusedLogin("Refused.", null)))
                .contains("password");
        assertThat(remedyFor(new NotPermittedException("Denied.", null))).startsWith("Grant the permissions");
    }

    @Test
    void aFailureWithoutAKnownCausePointsToTheOtherFindings() {
        assertThat(Remedy.of(new BackendUnavailableException("No response.", null), true))
                .startsWith("Resolve the other findings");
    }
}
