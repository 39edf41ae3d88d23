package io.locker.nis.rpc;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/** How RPC messages are delimited in a stream (RFC 5531, section 11). */
final class RecordMarking {
    private static final int LAST_FRAGMENT = 1 << 31;

    private RecordMarking() {}

    static void write(OutputStream out, XdrWriter message) throws IOException {
        out.write(new XdrWriter()
                .ints(LAST_FRAGMENT | message.size())
                .append(message)
                .toBytes());
    }

    /** Reads one message. Headers count towards the limit, so that empty fragments cannot go on for ever. */
    static byte[] read(InputStream stream, int limit) throws IOException {
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        long total = 0;
        int header;
        do {
            header = ByteBuffer.wrap(readFully(stream, Integer.BYTES)).getInt();
            int length = header & ~LAST_FRAGMENT;
            total += (long) length + Integer.BYTES;
            if (total > limit) {
                throw new ProtocolException("The message is too long, or it is not ONC RPC. limit=" + limit);
            }
            message.writeBytes(readFully(stream, length));
        } while ((header & LAST_FRAGMENT) == 0);
        return message.toByteArray();
    }

    private static byte[] readFully(InputStream stream, int length) throws IOException {
        byte[] bytes = stream.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("The peer closed the connection.");
        }
        return bytes;
    }
}
