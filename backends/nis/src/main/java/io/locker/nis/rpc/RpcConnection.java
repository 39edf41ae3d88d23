package io.locker.nis.rpc;

import io.locker.spi.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A TCP connection to an RPC program, for one call at a time. It never retries, and closes when a call fails. */
public final class RpcConnection implements AutoCloseable {
    /** Far beyond the 1024 bytes of a NIS record, because servers on Linux serve big groups regardless. */
    private static final int LONGEST_REPLY = 1 << 20;

    private final RpcProgram program;
    private final Socket socket;
    private int xid;

    private RpcConnection(RpcProgram program, Socket socket) {
        this.program = program;
        this.socket = socket;
    }

    /** Connects to a program at a known port. */
    public static RpcConnection open(RpcProgram program, HostPort server, Deadline deadline) throws IOException {
        Socket socket = new Socket();
        try {
            return deadline.enforce(socket, () -> {
                socket.setTcpNoDelay(true);
                socket.connect(new InetSocketAddress(server.host(), server.port()));
                return new RpcConnection(program, socket);
            });
        } catch (IOException e) {
            throw new IOException(
                    "The program cannot be reached; check that it is running. program=" + program.name() + " server="
                            + server + " why=" + e,
                    e);
        }
    }

    /** Calls a procedure and returns its results. After a failure, the procedure may or may not have run. */
    public XdrReader call(int procedure, XdrWriter arguments, Deadline deadline) throws IOException {
        xid++;
        return deadline.enforce(socket, () -> {
            RecordMarking.write(socket.getOutputStream(), program.call(xid, procedure, arguments));
            return program.results(xid, RecordMarking.read(socket.getInputStream(), LONGEST_REPLY));
        });
    }

    @Override
    public void close() {
        Deadline.closeQuietly(socket);
    }
}
