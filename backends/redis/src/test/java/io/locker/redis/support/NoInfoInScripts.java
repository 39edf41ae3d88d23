package io.locker.redis.support;

import io.locker.internal.concurrent.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A stand-in for a service whose scripts may not call INFO: a proxy that misspells that command in each script. */
public final class NoInfoInScripts implements AutoCloseable {
    /** The four bytes that precede the last letter of the command in a script. */
    private static final int QUOTE_I_N_F = '\'' << 24 | 'I' << 16 | 'N' << 8 | 'F';

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    public NoInfoInScripts(int serverPort) throws IOException {
        DaemonThreads.start("no-info", () -> accept(serverPort));
    }

    public String url() {
        return "redis://127.0.0.1:" + listener.getLocalPort();
    }

    private void accept(int serverPort) {
        try {
            while (true) {
                connect(listener.accept(), serverPort);
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private static void connect(Socket client, int serverPort) throws IOException {
        try {
            Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
            DaemonThreads.start("no-info-requests", () -> copy(client, server));
            DaemonThreads.start("no-info-replies", () -> copy(server, client));
        } catch (IOException serverIsDown) {
            client.close();
        }
    }

    private static void copy(Socket from, Socket to) {
        byte[] bytes = new byte[8_192];
        int lastFour = 0;
        try (from;
                to) {
            for (int length; (length = from.getInputStream().read(bytes)) > 0; ) {
                for (int at = 0; at < length; at++) {
                    bytes[at] = lastFour == QUOTE_I_N_F ? (byte) 'X' : bytes[at];
                    lastFour = lastFour << 8 | (bytes[at] & 0xff);
                }
                to.getOutputStream().write(bytes, 0, length);
            }
        } catch (IOException closed) {
            // One side has closed its connection, so the other one is closed too.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
