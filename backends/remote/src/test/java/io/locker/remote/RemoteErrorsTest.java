package io.locker.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.locker.spi.HostPort;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which errors of Locker's server count as transient. */
final class RemoteErrorsTest {

    @ParameterizedTest
    @CsvSource({"UNAVAILABLE, true", "UNAUTHENTICATED, false", "PERMISSION_DENIED, false", "UNIMPLEMENTED, false"})
    void onlyTemporaryStatusCodesAreTransientFailures(Status.Code code, boolean mayPass) {
        HostPort node = new HostPort("localhost", 7420);
        Exception answer = code.toStatus().asRuntimeException();

        assertThat(RemoteErrors.refused(node, answer).mayPass()).isEqualTo(mayPass);
        assertThat(RemoteErrors.ended(node, answer).mayPass()).isEqualTo(mayPass);
        assertThat(RemoteErrors.refused(node, answer).isLoginRefused()).isEqualTo(code == Status.Code.UNAUTHENTICATED);
    }
}
