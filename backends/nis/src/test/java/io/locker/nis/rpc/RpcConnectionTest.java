package io.locker.nis.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Replies that come in pieces, belong to another call, or never come. */
class RpcConnectionTest {

    @Test
    void fragmentsAreAssembledIntoOneMessage() throws IOException {
        byte[] stream = new XdrWriter().ints(4, 7, 0, 0x8000_0004, 8).toBytes();

        assertThat(RecordMarking.read(new ByteArrayInputStream(stream), 20))
                .isEqualTo(new XdrWriter().ints(7, 8).toBytes());
        assertThatIOException().isThrownBy(() -> RecordMarking.read(new ByteArrayInputStream(stream), 19));
    }

    @Test
    void theReplyToAnotherCallIsRefused() throws IOException {
        byte[] reply = new XdrWriter().ints(5, 1, 0, 0, 0, 0, 42).toBytes();

        assertThat(YpConstants.YPSERV.results(5, reply).readInt()).isEqualTo(42);
        assertThatIOException().isThrownBy(() -> YpConstants.YPSERV.results(6, reply));
    }

    @Test
    void aCallToASilentServerEndsAtItsDeadline() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                RpcConnection connection = RpcConnection.open(
                        YpConstants.YPSERV,
                        new HostPort("127.0.0.1", silent.getLocalPort()),
                        Deadline.after(Duration.ofMinutes(2), TimeSource.system()))) {
            Deadline soon = Deadline.after(Duration.ofMillis(50), TimeSource.system());

            assertThatThrownBy(() -> connection.call(YpConstants.NULL, new XdrWriter(), soon))
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }
}
