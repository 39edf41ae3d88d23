package io.locker.nis.rpc;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A writer that encodes values in XDR (RFC 4506). Strings are UTF-8. */
public final class XdrWriter {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    /** Appends 32-bit integers. */
    public XdrWriter ints(int... values) {
        for (int value : values) {
            out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
        }
        return this;
    }

    /** Appends a boolean. */
    public XdrWriter bool(boolean value) {
        return ints(value ? 1 : 0);
    }

    /** Appends strings, each with its length and padding. */
    public XdrWriter strings(String... values) {
        for (String value : values) {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            ints(bytes.length);
            out.writeBytes(bytes);
            out.writeBytes(new byte[-bytes.length & 3]);
        }
        return this;
    }

    /** Appends the contents of another writer. */
    public XdrWriter append(XdrWriter other) {
        out.writeBytes(other.toBytes());
        return this;
    }

    /** Returns the number of bytes written. */
    public int size() {
        return out.size();
    }

    /** Returns a copy of the bytes written. */
    public byte[] toBytes() {
        return out.toByteArray();
    }
}
