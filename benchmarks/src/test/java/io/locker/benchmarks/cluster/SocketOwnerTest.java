package io.locker.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class SocketOwnerTest {
    @Test
    void aConnectionBelongsOnlyToTheProcessThatOpenedIt() throws IOException {
        ProcessHandle self = ProcessHandle.current();
        List<Long> parent = self.parent().map(ProcessHandle::pid).stream().toList();
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
            assertThat(SocketOwner.mayBeAmong(List.of(self.pid()), client.getLocalPort(), client.getPort()))
                    .isTrue();
            assertThat(SocketOwner.mayBeAmong(parent, client.getLocalPort(), client.getPort()))
                    .isFalse();
        }
    }
}
