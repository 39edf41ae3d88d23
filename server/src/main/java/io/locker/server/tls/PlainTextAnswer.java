package io.locker.server.tls;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The error response, in HTTP/1.1 or HTTP/2, for a client that sends plain text to a TLS port. */
public final class PlainTextAnswer {
    /** The number of bytes needed to distinguish the protocols. */
    public static final int FIRST_BYTES = 3;

    /**
     * How long the connection stays open after the response. Closing it while the client sends would lose the response.
     */
    public static final long LINGER_MILLIS = 2_000;

    private static final String MESSAGE = "This port requires TLS; use https:// or lockers://.";
    private static final String HTTP_2_PREFACE = "PRI";
    private static final int FRAME_HEADER_BYTES = 9;
    private static final int SETTINGS_FRAME = 4;
    private static final int GO_AWAY_FRAME = 7;
    private static final int PROTOCOL_ERROR = 1;

    private PlainTextAnswer() {}

    /**
     * Returns the response to the first bytes of a connection.
     *
     * @param start the first {@link #FIRST_BYTES} bytes, one character for each
     * @return the bytes to send; empty unless the connection begins like an HTTP request
     */
    public static Optional<byte[]> to(String start) {
        if (!start.chars().allMatch(c -> c >= 'A' && c <= 'Z')) {
            return Optional.empty();
        }
        return Optional.of(start.equals(HTTP_2_PREFACE) ? goAway() : badRequest());
    }

    /** An empty SETTINGS frame, with which a server has to begin, and GOAWAY with the message as its debug data. */
    private static byte[] goAway() {
        int payload = 2 * Integer.BYTES + MESSAGE.length();
        ByteBuffer frames = ByteBuffer.allocate(2 * FRAME_HEADER_BYTES + payload);
        frames.putInt(SETTINGS_FRAME).put((byte) 0).putInt(0);
        frames.putInt((payload << Byte.SIZE) | GO_AWAY_FRAME).put((byte) 0).putInt(0);
        frames.putInt(0).putInt(PROTOCOL_ERROR).put(MESSAGE.getBytes(StandardCharsets.US_ASCII));
        return frames.array();
    }

    private static byte[] badRequest() {
        String response =
                "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nConnection: close\r\nContent-Length: "
                        + (MESSAGE.length() + 1) + "\r\n\r\n" + MESSAGE + "\n";
        return response.getBytes(StandardCharsets.US_ASCII);
    }
}
