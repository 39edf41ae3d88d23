package io.locker.nis.rpc;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A reader of values encoded in XDR (RFC 4506). It checks each length against the message before it allocates anything.
 */
public final class XdrReader {
    private final ByteBuffer in;

    /** Creates a reader at the first byte of a message. */
    public XdrReader(byte[] message) {
        in = ByteBuffer.wrap(message);
    }

    /** Reads a 32-bit integer. */
    public int readInt() throws ProtocolException {
        require(Integer.BYTES);
        return in.getInt();
    }

    /** Reads a UTF-8 string. Also skips opaque bytes, which have the same form. */
    public String readString() throws ProtocolException {
        int length = readInt();
        int padding = -length & 3;
        require(Integer.toUnsignedLong(length) + padding);
        byte[] bytes = new byte[length + padding];
        in.get(bytes);
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }

    private void require(long bytes) throws ProtocolException {
        if (bytes > in.remaining()) {
            throw new ProtocolException("An RPC message is truncated. needed=" + bytes + " left=" + in.remaining());
        }
    }
}
